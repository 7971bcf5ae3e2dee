#pragma once

namespace brokerscope {

// What a main window is made of, by name alone.
class ClusterPage;
class ComposePage;
class ConnectionBar;
class FileLauncher;
class FilesPage;
class GroupsLink;
class GroupsPage;
class KeptSizes;
class PageRail;
class ProxyBar;
class ReferencePage;
class ReplayWindow;
class TopicsPage;
class TrafficPage;

}  // namespace brokerscope
