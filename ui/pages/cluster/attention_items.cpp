#include "ui/pages/cluster/attention_items.h"

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/local_clock.h"
#include "core/investigation/events/cluster_events.h"
#include "core/investigation/investigation_snapshot.h"
#include "ui/forms/severity_kind.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/group_health.h"

#include <QCoreApplication>

#include <set>

namespace brokerscope {

namespace {

class AttentionList {
    Q_DECLARE_TR_FUNCTIONS(AttentionList)

public:
    std::vector<AttentionItem> build(const ClusterSnapshot& cluster, const InvestigationSnapshot& groups) {
        if (cluster.fromController) {
            return {{StatusKind::Info, tr("Topics and groups"), tr("Unknown: this is a controller listener")}};
        }
        addBrokers(cluster);
        addPartitions(cluster, StatusKind::Error, tr("%1 without a leader"),
                      [](const PartitionInfo& one) { return one.leader < 0; });
        addPartitions(cluster, StatusKind::Warning, tr("%1 under-replicated"), [](const PartitionInfo& one) {
            return one.leader >= 0 && one.inSync.size() < one.replicas.size();
        });
        addUnknownTopics(cluster);
        const std::int64_t nowMs = localTimeMs();
        addEvents(groups, nowMs);
        addFindings(groups, nowMs);
        addUnknownGroups(groups);
        if (std::ranges::all_of(m_items, [](const AttentionItem& item) { return item.kind == StatusKind::Neutral; })) {
            const auto existing = static_cast<std::uint64_t>(std::ranges::count_if(*groups.groups, exists));
            m_items.push_back({StatusKind::Ok, tr("Cluster"),
                               tr("No current problems found in %1 and %2")
                                   .arg(countText(cluster.topics.size(), tr("topic"), tr("topics")),
                                        countText(existing, tr("group"), tr("groups")))});
        }
        std::ranges::stable_sort(m_items, std::greater(), &AttentionItem::kind);
        return std::move(m_items);
    }

private:
    using Link = AttentionItem::Link;

    static bool exists(const GroupListing& listing) { return listing.row.state != kDeletedGroup; }

    void addBrokers(const ClusterSnapshot& cluster) {
        std::set<std::int32_t> missing;
        for (const TopicInfo& topic : cluster.topics) {
            for (const PartitionInfo& partition : topic.partitions) {
                missing.insert(partition.replicas.begin(), partition.replicas.end());
            }
        }
        for (const BrokerInfo& broker : cluster.brokers) {
            missing.erase(broker.id);
            if (broker.fenced) {
                m_items.push_back({StatusKind::Error, tr("Broker %1").arg(broker.id), tr("Fenced by the controller")});
            }
        }
        for (const std::int32_t id : missing) {
            m_items.push_back(
                {StatusKind::Error, tr("Broker %1").arg(id), tr("Has replicas, but is missing from Metadata")});
        }
    }

    // One failed broker affects thousands of topics, which must not bury the rest.
    void addPartitions(const ClusterSnapshot& cluster, StatusKind kind, const QString& text,
                       bool (*isAffected)(const PartitionInfo&)) {
        constexpr std::uint64_t kMaxNamedTopics = 3;
        const auto describe = [&text](std::uint64_t count) {
            return text.arg(countText(count, tr("partition"), tr("partitions")));
        };
        std::uint64_t topics = 0;
        std::uint64_t others = 0;
        for (const TopicInfo& topic : cluster.topics) {
            const auto count = static_cast<std::uint64_t>(std::ranges::count_if(topic.partitions, isAffected));
            if (count > 0 && ++topics <= kMaxNamedTopics) {
                m_items.push_back({kind, QString::fromStdString(topic.name), describe(count), Link::Topic});
            } else {
                others += count;
            }
        }
        if (others > 0) {
            m_items.push_back(
                {kind, countText(topics - kMaxNamedTopics, tr("more topic"), tr("more topics")), describe(others)});
        }
    }

    void addUnknownTopics(const ClusterSnapshot& cluster) {
        if (const auto count = std::ranges::count_if(cluster.topics, &TopicInfo::errorCode); count > 0) {
            m_items.push_back({StatusKind::Info,
                               countText(static_cast<std::uint64_t>(count), tr("topic"), tr("topics")),
                               tr("Unknown: Metadata returned an error")});
        }
    }

    // What the list of groups has under Now and Earlier. The groups that an outage stopped are in its line.
    void addEvents(const InvestigationSnapshot& groups, std::int64_t nowMs) {
        for (const InvestigationEvent& event : groups.events->ofCluster) {
            if (event.needsAttention && event.toMs >= nowMs - kRecentFindingMs) {
                AttentionItem item = itemOfEvent(event, QString::fromStdString(subjectText(*event.findings.front())));
                if (event.toMs != kStillGoing) {
                    item.kind = StatusKind::Neutral;
                    item.text = earlierSummary(item.text, nowMs - event.toMs);
                }
                if (m_lines.emplace(item.subject.toStdString(), m_items.size()).second) {
                    m_items.push_back(std::move(item));
                }
            }
        }
        for (const GroupHealth& health : assessGroups(groups, nowMs)) {
            if (health.event && !health.event->group.empty()) {
                AttentionItem& item =
                    m_items.emplace_back(itemOfEvent(*health.event, QString::fromStdString(health.listing.group)));
                item.kind = healthKind(health);
                item.text = healthSummary(health);
                item.link = Link::Group;
            }
        }
    }

    static AttentionItem itemOfEvent(const InvestigationEvent& event, const QString& subject) {
        AttentionItem item{kindOf(event.severity), subject, QString::fromStdString(event.title()), Link::Findings};
        item.details = QString::fromStdString(event.message);
        if (item.details.isEmpty() && !event.findings.empty()) {
            item.details = QString::fromStdString(event.findings.front()->message);
        }
        item.timeMs = event.fromMs;
        return item;
    }

    // Those of no event have one line for each subject: its present problems, or else the latest earlier one.
    void addFindings(const InvestigationSnapshot& groups, std::int64_t nowMs) {
        if (groups.findings == nullptr) {
            return;
        }
        std::vector<const Finding*> causes;
        for (const Finding& finding : *groups.findings) {
            const bool isElsewhere = finding.subject.clientId || finding.subject.group || isClusterFinding(finding);
            if (finding.severity != Severity::Note && finding.effectOf.empty() && !isElsewhere &&
                ageOfFinding(finding, nowMs) <= kRecentFindingMs) {
                causes.push_back(&finding);
            }
        }
        std::ranges::stable_sort(causes, {}, [nowMs](const Finding* one) { return ageOfFinding(*one, nowMs); });
        for (const Finding* finding : causes) {
            const auto [line, isNew] = m_lines.try_emplace(subjectText(*finding), m_items.size());
            if (isNew) {
                m_items.push_back({StatusKind::Neutral, QString::fromStdString(line->first), {}, Link::Findings});
            }
            AttentionItem& item = m_items[line->second];
            const std::optional<std::int64_t> ageMs = ageOfFinding(*finding, nowMs);
            if (isNew || !ageMs) {
                addToLine(*finding, item);
            }
            if (isNew && ageMs) {
                item.kind = StatusKind::Neutral;
                item.text = earlierSummary(item.text, *ageMs);
            }
        }
    }

    static void addToLine(const Finding& finding, AttentionItem& item) {
        const QString title = QString::fromStdString(finding.title);
        if (!item.text.contains(title)) {
            item.text += item.text.isEmpty() ? title : QStringLiteral(" · ") + title;
        }
        const QString message = QString::fromStdString(finding.message);
        item.details += (finding.certainty == Certainty::Inferred ? tr("%1 (inferred)").arg(message) : message) + u'\n';
        item.kind = std::max(item.kind, kindOf(finding.severity));
        item.timeMs = std::max(item.timeMs, finding.timeMs);
    }

    void addUnknownGroups(const InvestigationSnapshot& groups) {
        const auto add = [this](const QString& text) {
            m_items.push_back({StatusKind::Info, tr("Groups"), text, Link::Groups});
        };
        const std::vector<std::string> problems = groups.problems();
        if (!problems.empty()) {
            add(tr("Not fully known: %1").arg(QString::fromStdString(problems.front())));
        }
        if (!groups.cluster.isCurrent || !groups.cluster.isListed || !groups.groups || !groups.findings) {
            if (problems.empty()) {
                add(tr("Checking…"));
            }
        } else if (const std::size_t count = countUnchecked(groups); count > 0) {
            add(tr("State or lag not known for %1").arg(countText(count, tr("group"), tr("groups"))));
        }
    }

    static std::size_t countUnchecked(const InvestigationSnapshot& groups) {
        std::set<std::string> unobserved;
        for (const Finding& finding : *groups.findings) {
            if (finding.code == "NOT_OBSERVED" && finding.subject.group) {
                unobserved.insert(*finding.subject.group);
            }
        }
        return static_cast<std::size_t>(std::ranges::count_if(*groups.groups, [&](const GroupListing& listing) {
            const LagHistory lag = groups.lagOf(listing.group);
            return exists(listing) && (!listing.row.problem.empty() || lag.empty() || !lag.back().problem.empty() ||
                                       unobserved.contains(listing.group));
        }));
    }

    std::vector<AttentionItem> m_items;
    std::map<std::string, std::size_t> m_lines;  // of the subjects, in `m_items`
};

}  // namespace

std::vector<AttentionItem> attentionItems(const ClusterSnapshot& cluster, const InvestigationSnapshot& groups) {
    return AttentionList().build(cluster, groups);
}

}  // namespace brokerscope
