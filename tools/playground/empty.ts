// Stands in for the modules of Node that cdk8s needs only to read and write files.
