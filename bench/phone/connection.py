"""Passes IP packets between two tun devices as a slow connection does. Many kernels lack netem, and Node.js cannot open such a device.

Usage: connection.py NEAR_DEVICE FAR_DEVICE ROUND_TRIP_MS DOWN_MBIT UP_MBIT LOSS_PERCENT
"""
import asyncio
import contextlib
import fcntl
import os
import random
import struct
import sys

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
# The connection drops a packet that would have to wait longer.
BUFFER_SECONDS = 0.25


def open_device(name):
    descriptor = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(descriptor, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))
    return descriptor


def carry(source, target, mbits):
    busy_until = 0
    dice = random.Random(mbits)

    # A device that is down refuses reads and writes.
    def deliver(packet):
        with contextlib.suppress(OSError):
            os.write(target, packet)

    def take():
        nonlocal busy_until
        with contextlib.suppress(OSError):
            packet = os.read(source, 65536)
            start = max(busy_until, loop.time())
            if start - loop.time() <= BUFFER_SECONDS and dice.uniform(0, 100) >= loss_percent:
                busy_until = start + 8 * len(packet) / (mbits * 1e6)
                loop.call_at(busy_until + round_trip_ms / 2000, deliver, packet)

    loop.add_reader(source, take)


near, far = map(open_device, sys.argv[1:3])
round_trip_ms, down_mbits, up_mbits, loss_percent = map(float, sys.argv[3:7])
loop = asyncio.new_event_loop()
carry(near, far, down_mbits)
carry(far, near, up_mbits)
# Standard input ends with the benchmark.
loop.add_reader(sys.stdin, loop.stop)
print("the connection is there", flush=True)
loop.run_forever()
