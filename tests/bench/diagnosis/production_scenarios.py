"""Problems and healthy runs with the clients' default timeouts, on steady, bursty and idle topics.

Each scenario returns the code of the problem that it planted, followed by the codes of its true effects.
"""

SCENARIOS = []
scenario = SCENARIOS.append


def bursty(scene):
    period = scene.random.randint(25, 40)
    scene.traffic = lambda number, _: 12 if number % period == 0 else 0


def idle(scene):
    scene.traffic = lambda *_: 0


def running_pair(scene):
    members = [scene.start(name, waits=False) for name in "ab"]
    assert all(member.consumes.wait(120) for member in members), "a member consumes nothing"
    scene.wait(20)
    return members[1]


def running_one(scene, **options):
    member = scene.start("a", **options)
    scene.wait(20)
    return member


@scenario
def bursts(scene):
    running_one(scene)
    bursty(scene)
    scene.wait(scene.random.randint(60, 80))
    return ()


@scenario
def close_on_idle_topic(scene):
    member = running_one(scene)
    idle(scene)
    scene.wait(scene.random.randint(40, 50))
    scene.close(member)
    return ()


@scenario
def catching_up(scene):
    scene.traffic = lambda number, _: 400 if number == 3 else int(number % 4 == 0)
    scene.wait(25)
    running_one(scene, delayMs=scene.random.randint(60, 100))
    scene.wait(25)
    return ()


@scenario
def cron_job(scene):
    for _ in range(5):
        member = scene.start("job")
        scene.wait(2)
        scene.close(member)
        scene.wait(18)
    return ()


@scenario
def hang(scene):
    running_pair(scene).send("stall 250000")
    scene.wait(80)
    return ("CONSUMER_STUCK",)


@scenario
def poison(scene):
    running_one(scene, poison=scene.random.choice((50, 52, 54, 56)))  # neither markers nor aborted
    scene.wait(100)
    return "CONSUMER_STUCK", "LAG_GROWING", "PARTITION_NOT_FETCHED"


@scenario
def too_slow(scene):
    scene.traffic = lambda *_: 3
    running_one(scene, delayMs=scene.random.randint(500, 800))
    scene.wait(80)
    return "LAG_GROWING", "PARTITION_NOT_FETCHED"


@scenario
def hot_key(scene):
    scene.traffic = lambda number, partition: 20 if partition == 1 else int(number % 5 == 0)
    running_one(scene, delayMs=scene.random.randint(100, 150))
    scene.wait(70)
    return "HOT_PARTITION", "LAG_GROWING", "PARTITION_NOT_FETCHED"


@scenario
def kill_on_bursty_topic(scene):
    member = running_pair(scene)
    bursty(scene)
    scene.wait(scene.random.randint(5, 30))
    member.process.kill()
    scene.wait(60)
    return ("SESSION_TIMEOUT",)


@scenario
def stopped(scene):
    scene.close(running_one(scene))
    scene.wait(65)
    return ("GROUP_STOPPED",)


@scenario
def retention(scene):
    scene.close(running_one(scene))
    scene.wait(8)
    topic = {"name": scene.group, "partitions": [{"partitionIndex": 0, "offset": -1}]}
    scene.request("DeleteRecords", {"topics": [topic], "timeoutMs": 20000})
    return ("RECORDS_EXPIRED",)
