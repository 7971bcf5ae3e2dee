#pragma once

#include <QString>

namespace brokerscope {

class InvestigationFeed;

// What a feed reads: "orders.pcap · 291 exchanges", or a line for each kind of request to a cluster.
QString sourceActivityText(const InvestigationFeed& feed);
// What it has not seen, as sentences; empty: nothing.
QString sourceNoticesText(const InvestigationFeed& feed);

}  // namespace brokerscope
