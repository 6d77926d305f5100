"""delay.py DEVICE MILLISECONDS: hands each packet of a TUN device back to the kernel, later.

It does the job of netem, which not every kernel has.
"""

import asyncio
import fcntl
import os
import struct
import sys

TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001

device, milliseconds = sys.argv[1:]
tun = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH22x", device.encode(), IFF_TUN))
loop = asyncio.new_event_loop()


def delay_packet():
    loop.call_later(int(milliseconds) / 1000, os.write, tun, os.read(tun, 65536))


loop.add_reader(tun, delay_packet)
loop.run_forever()
