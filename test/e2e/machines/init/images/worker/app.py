import time

while True:
    print("release 1 has processed a message")
    time.sleep(15)
