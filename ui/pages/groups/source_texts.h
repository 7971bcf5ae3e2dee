#pragma once

#include <QString>

namespace brokerscope {

class InvestigationFeed;

// What a feed reads: "orders.pcap · 291 exchanges", or a line for each kind of request to a cluster.
QString sourceActivityText(const InvestigationFeed& feed);
// What it has not seen, as sentences; empty: nothing.
QString sourceNoticesText(const InvestigationFeed& feed);
// Why its list of groups is empty. `sources` starts with the name of the feed.
QString noGroupsText(const InvestigationFeed& feed, bool isListed, const QString& sources);

}  // namespace brokerscope
