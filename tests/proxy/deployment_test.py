#!/usr/bin/env python3
"""The cost of events against the consumers' own callbacks.

The recordings are of three brokers of Kafka 4.4.0. Groups of Java consumers (j2.*) and of librdkafka 2.16 (p2.*)
were deployed three times, the second time by killing their members. One recording is of a watch, and the other has
the members' own group requests, as a proxy saw them.
"""

import json
import lzma
import re
import unittest
from collections import namedtuple
from datetime import datetime
from functools import cache
from pathlib import Path

from bscope import bscope, objects

DEPLOYED = ["j2.eager", "j2.coop", "j2.new", "p2.eager", "p2.coop", "p2.new"]
ON_THE_WIRE = ["j2.eager", "j2.new", "p2.eager", "p2.coop"]
COMMIT_INTERVAL_S = 5

Pause = namedtuple("Pause", "partition cause end length")


def path_of(name):
    return next((Path(__file__).parent / "deployments").glob(f"{name}.*"))


@cache
def reports(recording, *options):
    lines = objects(bscope("groups", "watch", "--file", path_of(recording), "--report", "--format", "json", *options))
    return {line["group"]: line for line in lines if "events" in line}


def reported_events(recording, group, *options):
    return reports(recording, *options)[group]["events"][::-1]


def seconds(time):
    return datetime.fromisoformat(time.replace("Z", "+00:00")).timestamp()


@cache
def true_pauses(group):
    """Each period in which no running consumer had a partition."""
    with lzma.open(path_of("callbacks"), "rt") as lines:
        callbacks = sorted((json.loads(line) for line in lines), key=lambda callback: callback["t"])
    owners, freed, pauses = {}, {}, []
    for callback in (one for one in callbacks if one["g"] == group):
        if callback["e"] == "assign":
            for partition in (one for one in callback["p"] if one in freed):
                start = freed.pop(partition)
                pauses.append(Pause(partition, start["e"], callback["t"], callback["t"] - start["t"]))
            owners.update(dict.fromkeys(callback["p"], callback["c"]))
        elif callback["e"] in ("revoke", "lost", "SIGKILL", "closed"):
            lost = callback["p"] if callback["e"] in ("revoke", "lost") else list(owners)
            for partition in (one for one in lost if owners.get(one) == callback["c"]):
                del owners[partition]
                freed[partition] = callback
    return pauses


class DeploymentCosts(unittest.TestCase):
    def check_figures(self, group, event):
        lengths = [pause.length for pause in true_pauses(group) if seconds(event["from"]) < pause.end <= seconds(event["to"]) + 1]
        death_s = COMMIT_INTERVAL_S if "timed out" in event["message"] or "restarted" in event["message"] else 0
        figures = (("longestPauseMs", 1000, max(lengths), death_s), ("partitionSeconds", 1, sum(lengths), 0))
        for key, unit, truth, slack in figures:
            with self.subTest(group=group, start=event["from"], figure=key):
                figure, bound = event[key] / unit, event["bounds"].get(key)
                if bound == "atLeast":
                    self.assertLessEqual(figure, truth * 1.02)
                elif bound == "atMost":
                    self.assertGreaterEqual(figure, truth)
                else:
                    self.assertAlmostEqual(figure, truth, delta=truth / 5 + slack)

    def deployments(self, recording, group, *options):
        events = [event for event in reported_events(recording, group, *options) if event["kind"] == "deployment"]
        self.assertEqual(len(events), 3, group)
        for event in events:
            self.check_figures(group, event)
        return events

    def test_a_watch_and_the_proxy_measure_each_protocol(self):
        for recording, groups in (("watch", DEPLOYED), ("wire", ON_THE_WIRE)):
            for group in groups:
                events = self.deployments(recording, group)
                self.assertEqual([event["severity"] for event in events], ["note", "warning", "note"], group)
                self.assertEqual([event["bounds"].keys() - {"peakLag"} for event in events], [set()] * 3, group)

    def test_polls_alone_give_bounds_that_hold(self):
        for group in ("j2.eager", "j2.coop", "p2.eager", "p2.coop"):
            for event in self.deployments("watch", group, "--source", "describe"):
                self.assertEqual(event["bounds"]["partitionSeconds"], "atLeast")
                self.assertIn("left or timed out", event["message"])

    def test_an_outage_and_a_static_member_count_from_the_last_sign_of_life(self):
        for recording in ("watch", "wire"):
            stops = reported_events(recording, "p2.out")[1:]
            self.assertEqual([event["kind"] for event in stops], ["outage", "restart"])
            for event in stops:
                self.check_figures("p2.out", event)
            self.check_figures("p2.static", reported_events(recording, "p2.static")[1])

    def test_an_event_has_one_warning_that_lists_its_members(self):
        findings = objects(bscope("findings", path_of("watch"), "--format", "json"))
        warnings = [one for one in findings if one["severity"] != "note"]
        self.assertEqual(sorted(one["subject"]["group"] for one in warnings), sorted([*DEPLOYED, "p2.out"]))
        message = next(one["message"] for one in warnings if one["subject"]["group"] == "p2.coop")
        self.assertRegex(message, r"^6 members timed out in a deployment, leaving 35 partitions unread .*: (coop-\S+ ?){6}")

    def test_a_warning_counts_only_the_partitions_of_the_members_that_timed_out(self):
        # Some eager members were killed after they had revoked their partitions, so their callbacks name too few.
        for group in (one for one in DEPLOYED if "eager" not in one):
            findings = objects(bscope("findings", path_of("watch"), "--group", group, "--format", "json"))
            (message,) = (one["message"] for one in findings if one["severity"] != "note")
            orphaned = {pause.partition for pause in true_pauses(group) if pause.cause == "SIGKILL"}
            self.assertIn(f"leaving {len(orphaned)} partitions unread", message, group)

    def test_waiting_for_dead_members_does_not_hide_the_next_timeouts(self):
        # One broker. 16 eager Java consumers were killed four at a time, and each was replaced at once.
        findings = objects(bscope("findings", path_of("replaced-at-once"), "--group", "enricher", "--format", "json"))
        self.assertEqual([one["code"] for one in findings], ["SESSION_TIMEOUT"])
        self.assertRegex(findings[0]["message"], r"^16 members timed out in a deployment")

    def test_a_long_list_of_members_has_whole_names_and_counts_the_rest(self):
        sample = Path(__file__).parents[2] / "resources/samples/deployments.bsrec.xz"
        findings = objects(bscope("findings", sample, "--group", "enricher", "--format", "json"))
        self.assertRegex(findings[0]["message"], r"^16 members timed out .*: (enricher-\w{9}-\w{5},? ){7}and 9 more\b")

    def test_an_eager_rebalance_that_waits_for_the_dead_stops_every_partition(self):
        events = reported_events("killed-deployment", "checkout.order-enricher")
        (event,) = [one for one in events if one["rebalances"]]
        self.assertEqual((event["kind"], event["pausedPartitions"]), ("deployment", 120))
        self.assertAlmostEqual(event["longestPauseMs"], 62_000, delta=5_000)
        self.assertAlmostEqual(event["partitionSeconds"], 5_903, delta=5_903 / 5)

    def test_partitions_that_paused_in_turn_are_told_from_a_full_stop(self):
        messages = [event["message"] for group in ("p2.coop", "p2.new") for event in self.deployments("watch", group)]
        self.assertTrue([message for message in messages if " at once, " in message], messages)
        for event in self.deployments("watch", "p2.eager"):
            self.assertNotIn(" at once, ", event["message"])

    def test_a_poll_that_says_stable_ends_a_rebalance(self):
        last = reported_events("polled-rebalance", "billing.invoice-exporter")[-1]
        self.assertLess(seconds(last["to"]) - seconds(last["from"]), 2)

    def test_markdown_has_the_events_oldest_first_with_their_comparisons(self):
        text = bscope("groups", "watch", "p2.eager", "--file", path_of("watch"), "--report", "--format", "markdown").stdout
        rows = [line.split(": ", 1)[1] for line in text.splitlines() if line.startswith("- **")]
        titles = [re.sub(r": \d+ members \w+", "", row) for row in rows]
        self.assertEqual(titles, ["Start**", "Deployment**", "Deployment, timeouts** (warning)", "Deployment**"])
        self.assertRegex(text, r"It cost [56]\.\d times as much as the deployment of 08:50:40\.")

    def test_the_report_of_a_saved_workspace_has_its_saved_timelines(self):
        saved = Path(__file__).parents[1] / "unit/ui/shell/view-11.bsrec.xz"
        text = bscope("groups", "watch", "risk.scorer", "--file", saved, "--format", "markdown").stdout
        self.assertIn("of getting payments.settled-7 (inferred)", text)


if __name__ == "__main__":
    unittest.main()
