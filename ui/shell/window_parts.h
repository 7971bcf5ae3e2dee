#pragma once

namespace brokerscope {

// What a main window is made of, by name alone.
class Actions;
class ClusterPage;
class ComparisonWindow;
class ComposePage;
class ConnectionBar;
class ConnectionMonitor;
class EntityDirectory;
class FileLauncher;
class FilesPage;
class GroupsLink;
class GroupsPage;
class Inspector;
class KeptSizes;
class MessageNavigator;
class PageRail;
class ProxyPage;
class QuickGo;
class ReferencePage;
class ReplayWindow;
class StatusLine;
class TopicsPage;
class TrafficPage;
enum class ActionId : int;
enum class SearchMode : int;

}  // namespace brokerscope
