#pragma once

#include <QWidget>

#include <functional>
#include <vector>

class QVBoxLayout;

namespace brokerscope {

// What the Cluster page offers while no cluster is connected: profiles, recent files and samples. GUI thread.
class StartPage : public QWidget {
    Q_OBJECT

public:
    enum class Section : std::uint8_t { Profiles, RecentFiles, Samples };
    struct Entry {
        QString icon;
        QString title;
        QString detail;
        std::function<void()> open;
    };

    explicit StartPage(QWidget* parent = nullptr);

    void setEntries(Section section, const std::vector<Entry>& entries);

private:
    std::vector<QVBoxLayout*> m_lists;  // by section
};

// The product's icon, name and purpose, shown above the address field together with the start page.
QWidget* makeStartHeading(QWidget* parent);

}  // namespace brokerscope
