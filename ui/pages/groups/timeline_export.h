#pragma once

#include "ui/pages/groups/timeline_bar.h"

#include <QString>

namespace brokerscope {

class GroupsPage;

// Writes what a timeline shows, or all that it knows, to a file: PNG at twice the size on the screen and SVG of what is
// in view, in the colours of now; JSON and the report of everything. What cannot be written is said with the file's
// name. The page has a feed, and shows a timeline or all groups, of which there are a PNG and an HTML report.
QString saveTimeline(TimelineBar::Export kind, const GroupsPage& page, const QString& path);

// "payments-app.svg": what a file is called at first. Characters that file names lack are replaced.
QString exportName(TimelineBar::Export kind, const QString& group);

void askToExport(GroupsPage& page, TimelineBar::Export kind);

// Connects the entries of *Share* in both bars of the page.
void connectSharing(GroupsPage& page);

}  // namespace brokerscope
