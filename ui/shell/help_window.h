#pragma once

#include <QWidget>

class QListWidget;
class QTextBrowser;

namespace brokerscope {

// The embedded manual (docs/), with the headings of the current page beside it. GUI thread.
class HelpWindow : public QWidget {
    Q_OBJECT

public:
    explicit HelpWindow(QWidget* parent = nullptr);

    // Shows the window at a page of docs/, such as "guide/bytes.md#open-files".
    void open(const QString& page);
    QTextBrowser& browser() const { return *m_browser; }

private:
    void formatPage(const QUrl& url);
    void scrollToBlock(int number);

    QListWidget* m_contents;
    QTextBrowser* m_browser;
};

// Opens the About box: version, licence and the Qt in use.
void showAboutBox(QWidget& parent);

}  // namespace brokerscope
