require 'active_support/all'
require 'action_cable'

# config/cable.yml has these settings. Before Rails 7.1, the process ends when its subscription breaks, and Kubernetes starts it again.
server = ActionCable.server
server.config.cable = { adapter: 'redis', url: ENV.fetch('REDIS_URL'), channel_prefix: 'cable', connect_timeout: 0.5, read_timeout: 2 }.with_indifferent_access
server.config.logger = Logger.new($stderr, level: :warn)

$stdout.sync = true
server.pubsub.subscribe('numbers', ->(number) { puts "wrote #{number}" })

# As in a web server, the main thread only waits. It gets the error of a broken subscription, and a
# broadcast there would swallow that error, and leave the process running without its messages.
Thread.new do
  (1..).each do |number|
    server.broadcast('numbers', number)
    sleep 0.02
  end
end.join
