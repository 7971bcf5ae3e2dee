"""Each scenario returns the code of the problem that it planted, followed by the codes of its true effects."""

import signal

SCENARIOS = []
STEADY = 12  # seconds: a few commits of every member


def scenario(*clients):
    """For these clients; none: for all."""
    return lambda play: SCENARIOS.append((play, clients))


def pair(scene):
    scene.start("a")
    member = scene.start("b")
    scene.wait(STEADY)
    return member


@scenario()
def rolling_restart(scene):
    members = [scene.start(f"old{number}") for number in range(scene.random.randint(2, 3))]
    scene.wait(STEADY)
    for number, member in enumerate(members):
        scene.close(member)
        scene.start(f"new{number}")
        scene.wait(2)
    return ()


@scenario()
def scale_with_one_client_id(scene):
    members = [scene.start("app") for _ in range(scene.random.randint(3, 4))]
    scene.wait(STEADY)
    scene.close(members[0])
    scene.wait(8)
    return ()


@scenario()
def deployment_outside_the_proxy(scene):
    scene.start("a")
    other = scene.start("b", bootstrap=scene.broker)
    scene.wait(35)
    scene.close(other)
    scene.wait(8)
    return ()


@scenario("librdkafka")
def static_restart(scene):
    scene.start("a")
    member = scene.start("b", instance="pod-1")
    scene.wait(5)
    scene.close(member, "staticReplaced")
    scene.start("c", instance="pod-1")
    scene.wait(scene.session)
    return ()


@scenario()
def killed(scene):
    pair(scene).process.kill()
    scene.departures.append(("b", "sessionTimeout"))
    scene.wait(scene.session + 8)
    return ("SESSION_TIMEOUT",)


@scenario()
def frozen(scene):
    member = pair(scene)
    member.process.send_signal(signal.SIGSTOP)
    scene.departures.append(("b", "sessionTimeout"))
    scene.wait(scene.session + 6)
    member.process.send_signal(signal.SIGCONT)
    scene.wait(8)
    return "SESSION_TIMEOUT", "COMMIT_REJECTED", "RECORDS_REPEATED", "COMMIT_BACKWARDS"


@scenario()
def stalled(scene):
    pair(scene).send(f"stall {int(scene.poll + 8) * 1000}")
    has_heartbeat_thread = scene.client != "kafkajs"
    scene.departures.append(("b", "pollTimeout" if has_heartbeat_thread else "sessionTimeout"))
    scene.wait(scene.poll + 16)
    return "POLL_TIMEOUT" if has_heartbeat_thread else "SESSION_TIMEOUT", "COMMIT_REJECTED", "RECORDS_REPEATED"


@scenario()
def restart_loop(scene):
    scene.start("a")
    for _ in range(scene.random.randint(5, 6)):
        scene.close(scene.start("b"))
        scene.wait(0)
    scene.wait(5)
    return "RESTART_LOOP", "REBALANCE_STORM"


@scenario("java", "librdkafka")
def duplicate_instance(scene):
    scene.start("a", instance="pod-0")
    scene.start("b", False, instance="pod-0")
    if scene.options["protocol"] != "consumer":
        scene.departures.append(("a", "staticReplaced"))
    scene.wait(15)
    return "DUPLICATE_INSTANCE_ID", "COMMIT_REJECTED", "RECORDS_REPEATED"


@scenario()
def never_commits(scene):
    reset = scene.random.choice(("earliest", "latest"))
    member = scene.start("a", commits=False, reset=reset)
    scene.wait(STEADY)
    scene.close(member)
    scene.wait(4)
    scene.start("b", commits=False, reset=reset)
    scene.wait(2)
    return ("RECORDS_REPEATED" if reset == "earliest" else "RECORDS_SKIPPED",)


@scenario()
def poison_record(scene):
    scene.start("a", poison=scene.random.choice((2, 4, 6)))
    scene.wait(35)
    if scene.client == "kafkajs":
        scene.departures = None  # it restarts itself
    return "CONSUMER_STUCK", "LAG_GROWING", "COMMIT_BACKWARDS", "PROCESSING_FAILED"


@scenario()
def slow_consumer(scene):
    scene.start("a", delayMs=scene.random.randint(600, 1000))
    scene.wait(60)
    return ("LAG_GROWING",)


@scenario()
def paused_partition(scene):
    member = scene.start("a")
    scene.wait(6)
    member.send("pause")
    scene.wait(40)
    return ("PARTITION_NOT_FETCHED",)


@scenario()
def rewound(scene):
    member = scene.start("a")
    scene.wait(STEADY)
    member.send("rewind")
    scene.wait(12)
    return "RECORDS_REPEATED", "COMMIT_BACKWARDS"
