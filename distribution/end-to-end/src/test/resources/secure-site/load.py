"""Requests https://shop.localhost at the address in the arguments until it is killed, and never retries.

Prints 'CLIENT SERIAL BODY' or 'CLIENT failed CAUSE' for each request. The client 'open' keeps its first connection.
"""
import http.client, os, socket, ssl, sys, threading, time

trust = ssl.create_default_context(cafile="ca.pem")


def connect():
    connection = http.client.HTTPConnection("shop.localhost")
    connection.auto_open = False
    plain = socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=60)
    connection.sock = trust.wrap_socket(plain, server_hostname="shop.localhost")
    return connection


def run(client):
    connection = None
    while True:
        try:
            connection = connection or connect()
            serial = connection.sock.getpeercert()["serialNumber"]
            connection.request("GET", "/")
            response = connection.getresponse()
            body = response.read().decode()
            result = f"{serial} {body}" if response.status == 200 else f"failed {response.status} {body!r} {time.ctime()}"
        except Exception as error:
            result = f"failed {error!r} {time.ctime()}"
        os.write(1, f"{client} {result}\n".encode())
        if connection and (client != "open" or result.startswith("failed")):
            connection.close()
            connection = None
        time.sleep(0.05)


for name in ["open", "new1", "new2"]:
    threading.Thread(target=run, args=[name]).start()
