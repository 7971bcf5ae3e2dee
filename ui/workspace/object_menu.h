#pragma once

#include "core/investigation/findings/finding.h"
#include "ui/parts/finding_links.h"
#include "ui/workspace/page_controller.h"

class QAbstractScrollArea;

namespace brokerscope {

// An object has the same name and context menu on every page. Here a Location stands for its object and time; its page
// is not used.

QString objectTitle(const KafkaObject& object);                                    // "orders-3 @ 120", "web·7be0"
KafkaObject memberObject(const TimelineSnapshot& timeline, MemberIndex member);    // None: the group
Location findingLocation(const Finding& finding, const SharedTimeline& timeline);  // the timeline may be null
// Where a link of a finding leads from the page `shown`.
Location linkOf(const Finding& finding, const SharedTimeline& timeline, FindingLinks::Link link, Page shown);
// A log holds no records, so one that it names is read from the cluster.
Location recordLocation(const TopicRecordPlace& record, bool isFromLog);

// Where it is on each page.
Location timelineOf(const Location& of);
Location offsetHistoryOf(const Location& of);
Location trafficOf(const Location& of);
Location bytesOf(const Location& of, Page shown);  // exchange ids are those of the page that cites them

// The context menu of `view` is that of its `selected` object, followed by the actions of `more`.
void addObjectMenu(QAbstractScrollArea& view, PageContext& context, std::function<Location()> selected,
                   const QMenu* more = nullptr);

}  // namespace brokerscope
