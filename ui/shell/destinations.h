#pragma once

#include "ui/shell/quick_go.h"

#include <QObject>

#include <vector>

namespace brokerscope {

class EntityDirectory;
class MainWindow;

// Gives the command palette of a window all that there is: pages, APIs, topics, groups, actions, error codes, lessons,
// and the fields of requests and responses, which are gathered on a thread of the pool when somebody first types.
// Belongs to the directory. GUI thread.
class Destinations : public QObject {
    Q_OBJECT

public:
    Destinations(MainWindow& window, QuickGo& palette, EntityDirectory& directory);

private:
    void gatherFields();
    void give();
    void addOfCluster(std::vector<Destination>& all) const;
    void addOfCompose(std::vector<Destination>& all) const;
    void addOfReference(std::vector<Destination>& all) const;

    MainWindow& m_window;
    QuickGo& m_palette;
    EntityDirectory& m_directory;
    std::vector<Destination> m_fields;
    bool m_hasAskedForFields = false;
};

}  // namespace brokerscope
