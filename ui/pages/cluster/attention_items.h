#pragma once

#include "ui/widgets/status_kind.h"

#include <vector>

namespace brokerscope {

struct ClusterSnapshot;
struct InvestigationSnapshot;

// One line of what needs attention in a cluster.
struct AttentionItem {
    enum class Link : std::uint8_t { None, Topic, Group, Groups, Findings };

    StatusKind kind = StatusKind::Info;  // Info: something is unknown; Neutral: it is over
    QString subject;                     // of Link::Topic and Link::Group, its name
    QString text;
    Link link = Link::None;
    QString details = {};     // the messages of its findings
    std::int64_t timeMs = 0;  // of the latest; 0: none

    bool operator==(const AttentionItem&) const = default;
};

// The problems of brokers, partitions and groups, worst first, then what is unknown, and then earlier problems with
// their ages. Without any of the first two, an Ok item says what was checked.
std::vector<AttentionItem> attentionItems(const ClusterSnapshot& cluster, const InvestigationSnapshot& groups);

}  // namespace brokerscope
