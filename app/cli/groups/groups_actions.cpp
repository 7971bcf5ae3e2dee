#include "app/cli/groups/groups_actions.h"

#include <array>

namespace brokerscope {
namespace {

constexpr std::string_view kListDetails =
    R"(--lag adds the sum over the partitions that a group has committed offsets for, with 0 for an offset beyond the log end.
It is a lower bound if a log end offset is missing, and unknown (null) if no partition's lag is known. --lag also adds
the worst verdict and the highest age of the partitions.
If one reading does not decide a verdict, the offsets are read again for up to 15 s; --for
sets that time for all verdicts. JSON is an array.

Examples:
  bscope -b 127.0.0.1:9092 groups list
  bscope -b 127.0.0.1:9092 groups list --lag)";

constexpr std::string_view kDescribeDetails =
    R"(Each partition has its lag (log end offset minus committed offset), the age of its oldest unread record, the rates of
writing and reading, and a verdict: ok, growing, stuck, unassigned, blocked, expired, restoring, dropping or unknown.
If one reading does not decide a verdict, the offsets are read again for up to 15 s; --for sets that time for all.

Share groups do not commit offsets: their start offset is shown, with the lag that the coordinator reports. For a classic
group, the output says whether the broker would migrate it online to the consumer protocol. JSON has one object per line.

Examples:
  bscope -b 127.0.0.1:9092 groups describe billing
  bscope -b 127.0.0.1:9092 groups describe --all --for 1m --format json)";

constexpr std::string_view kWatchDetails =
    R"(Prints one event per line, until Ctrl+C or for the duration of --for: members joining and leaving and why, rebalances
with their duration and partition moves, how long partitions were unassigned, commits, and observation gaps. Times are
UTC. Without GROUP it watches all groups. A broker that does not respond is reported as a gap, and asked again.

It polls the coordinators (describe) and reads __consumer_offsets (offsets); --source selects one of the two. Without
permission to read the topic, it prints a warning and continues with describe; once access is granted, it catches up on
the records written meanwhile. --since starts with the records that the topic still has for that period; compaction
removes old rebalances. Polling sends at most 50 requests per second. Without GROUP and --interval it describes at most
250 stable groups per second.

--file reads a recording (--record), a capture or segments instead of a broker: members' requests in the file are then a
third source (exchange), and the watch stops at the end of the file. A missing segment is an observation gap. --file also
reads text logs of brokers and clients, and folders of them (sources brokerLog and clientLog). A broker logs most poll
timeouts as a plain leave: add the member's log. With --since, files are added to a live watch.

Only logs and a member's own requests show why it left. The other sources cannot distinguish leaving from a session
timeout, so a reason derived from them (from the member's last commit compared with its session timeout and poll
interval) is marked as inferred, with its evidence. Records of classic groups do not show when partitions were revoked:
the unassigned time is then unknown (null), apart from a lower bound (unownedAtLeastMs).

--report ends with each group's events and their cost: the longest pause of a partition, the sum of all pauses and the
peak lag. --format markdown prints only those events, oldest first, as a summary for a ticket.

JSON has one object per line:
  {"time":"...","group":"orders","type":"consumer","event":"memberLeft","source":"offsets","epoch":17,...}
Events: state, memberJoined, memberLeft, memberChanged, memberRefused, rebalanceStarted, rebalanceEnded,
targetAssignment, assignment, coordinatorChanged, committed, offsetReset, groupDeleted, blind, violation. Classic
groups have generationId instead of epoch.

Examples:
  bscope -b 127.0.0.1:9092 groups watch orders payments --since 2h
  bscope -b 127.0.0.1:9092 --record night.bsrec groups watch orders --for 30m --report
  bscope groups watch orders --file night.bsrec --format json
  bscope groups watch --file server.log --file app.log --log-zone Europe/Berlin
  bscope groups watch --file /var/lib/kafka/__consumer_offsets-18)";

constexpr std::string_view kResetDetails =
    R"(Prints the old and new offsets, and applies them with --yes or after confirmation. If one partition's new offset is
unknown or outside its log, nothing is applied. The last message says whether the reset was applied, was not, or may have
been, and how to undo it.

@TIME is epoch milliseconds or ISO 8601, in UTC unless it has a zone. --from-file reads the plan that --format json
prints, or rows of [group,]topic,partition,offset, which kafka-consumer-groups --export writes.

Examples:
  bscope -b 127.0.0.1:9092 groups reset billing --to earliest --dry-run
  bscope -b 127.0.0.1:9092 groups reset billing --topic orders:0 --to -100 --yes
  bscope -b 127.0.0.1:9092 groups reset billing --as-of @2026-11-30T12:00:00Z)";

constexpr std::string_view kSimulateDetails =
    R"(Explains the assignment of a GROUP, live or from --file. It shows who would get what with another --assignor, number of
--members or --partitions, how many partitions would move, and how many would pause. It changes nothing. Without GROUP it
needs no cluster.

Examples:
  bscope -b 127.0.0.1:9092 groups simulate billing --members 4 --assignor cooperative-sticky
  bscope groups simulate --members 2 --partitions orders=3)";

constexpr auto kGroupsActions = std::to_array<ActionEntry>({
    {"list", "", "List every group, as its coordinator describes it", "--lag --for", kListDetails},
    {"describe", "GROUP...", "Show the members, assignments, committed offsets and lag of groups", "--all --for",
     kDescribeDetails},
    {"watch", "[GROUP...]", "Print the joins, departures and rebalances of groups, live or from files",
     "--source --for --since --interval --report --file --log-zone", kWatchDetails},
    {"reset", "GROUP", "Reset the committed offsets of a group without members",
     "--topic --to --to-earliest --to-latest --as-of --from-group --from-file --dry-run", kResetDetails},
    {"simulate", "[GROUP]", "Explain an assignment, and predict another",
     "--file --assignor --members --partitions --new-member", kSimulateDetails},
});

}  // namespace

std::span<const ActionEntry> groupsActions() {
    return kGroupsActions;
}

std::string_view groupsFooter() {
    return R"(Supports all group types: classic, consumer (KIP-848), share (KIP-932) and streams (KIP-1071). Run bscope help groups
ACTION for the options, details and examples of one action.

The exit status is 1 if a group does not exist or access to it is denied, and 3 if a broker does not respond within
--timeout.

Examples:
  bscope -b 127.0.0.1:9092 groups list --lag
  bscope -b 127.0.0.1:9092 groups describe billing
  bscope -b 127.0.0.1:9092 groups watch billing --since 2h
  bscope -b 127.0.0.1:9092 groups reset billing --to earliest --dry-run)";
}

}  // namespace brokerscope
