"""Another tenant's Spark application, which uses Spark's own clients on the addresses that publish() of jobs.py returned."""

import sys
import urllib.error
import urllib.request

from py4j.protocol import Py4JJavaError
from pyspark import SparkConf, SparkContext

driver, driver_block, executor_block, ui = sys.argv[1:]


def ask_scheduler(jvm, env, message, *fields):
    # Spark connects in the background otherwise, and may then lose the cause of a rejection.
    env("rpcEnv").createClient(jvm.org.apache.spark.rpc.RpcAddress.fromSparkURL(f"spark://{driver}"))
    scheduler = env("rpcEnv").setupEndpointRefByURI(f"spark://CoarseGrainedScheduler@{driver}")
    request = getattr(jvm, "org.apache.spark.scheduler.cluster.CoarseGrainedClusterMessages$" + message)(*fields)
    return scheduler.askSync(request, jvm.scala.reflect.ClassTag.Any())


def read_configuration(jvm, env):
    return "jobs.py" in ask_scheduler(jvm, env, "RetrieveSparkAppConfig", 0).toString()


def read_file(jvm, env):
    channel = env("rpcEnv").openChannel(f"spark://{driver}/files/private.txt")
    return jvm.org.apache.commons.io.IOUtils.toString(jvm.java.nio.channels.Channels.newInputStream(channel)) == "payroll"


def read_block(address):
    host, port, executor, block = address.split(":")

    def fetch(_, env):
        return env("blockManager").blockTransferService().fetchBlockSync(host, int(port), executor, block, None).size() > 0

    return fetch


def upload_block(jvm, env):
    """Executors load the code of their tasks from blocks, so this is the way to give them work."""
    host, port, executor, _ = executor_block.split(":")
    storage = jvm.org.apache.spark.storage
    block = "broadcast_1000_piece0"
    data = jvm.org.apache.spark.network.buffer.NioManagedBuffer(jvm.java.nio.ByteBuffer.wrap(b"work"))
    env("blockManager").blockTransferService().uploadBlockSync(
        host,
        int(port),
        executor,
        storage.BlockId.apply(block),
        data,
        storage.StorageLevel.MEMORY_AND_DISK_SER(),
        jvm.scala.reflect.ClassTag.Any(),
        *([] if context.version.startswith("3.") else [jvm.scala.Option.empty(), False]),
    )
    return read_block(f"{host}:{port}:{executor}:{block}")(jvm, env)


def join_as_executor(jvm, env):
    """Registers an executor without cores, which the driver then sends no tasks."""
    empty = jvm.PythonUtils.toScalaMap({})
    endpoint = env("blockManager").master().driverEndpoint()
    return ask_scheduler(jvm, env, "RegisterExecutor", "1000", endpoint, "neighbor", 0, empty, empty, empty, 0)


def service(name):
    """See service() of jobs.py."""
    return context._jvm.org.apache.commons.lang3.reflect.FieldUtils.readField(context._jsc.sc().env(), name, True)


def cause(error):
    while error.getCause() is not None:
        error = error.getCause()
    return error.toString().splitlines()[0]


for label, authenticate in [("no secret", "false"), ("own secret", "true")]:
    conf = SparkConf().setAll([("spark.authenticate", authenticate), ("spark.shuffle.io.maxRetries", "0")])
    with SparkContext(conf=conf) as context:
        for target, attempt in [
            ("configuration", read_configuration),
            ("file", read_file),
            ("driver block", read_block(driver_block)),
            ("executor block", read_block(executor_block)),
            ("upload", upload_block),
            ("join", join_as_executor),
        ]:
            try:
                outcome = "succeeded" if attempt(context._jvm, service) else "wrong data"
            except Py4JJavaError as error:
                outcome = cause(error.java_exception)
            print(f"outcome: {label}, {target}: {outcome}", flush=True)

PATHS = ["/jobs/", "/environment/", "/api/v1/applications", "/metrics/json/", "/jobs/job/kill/?id=0"]
for path in [] if ui == "none" else PATHS:
    try:
        status = urllib.request.urlopen(ui + path, timeout=120).status
    except urllib.error.HTTPError as error:
        status = error.code
    print(f"outcome: ui, {path}: {status}", flush=True)
