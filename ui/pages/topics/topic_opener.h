#pragma once

#include <QObject>
#include <QStringList>

#include <functional>

namespace brokerscope {

class TopicDirectory;
class TopicMessageBar;
class TopicPicker;

// Opens files one after another, adds their topics to the list and reports what fails. GUI thread; it belongs to the
// directory.
class TopicOpener : public QObject {
    Q_OBJECT

public:
    TopicOpener(TopicDirectory& directory, TopicPicker& picker, TopicMessageBar& messages);

    void add(const QString& path);
    void replaceAll(const QStringList& paths);  // empties the list first
    bool isOpening() const { return m_isOpening; }
    // True: files are being opened, and `action` runs afterwards, in place of finished() and of any earlier action.
    bool defers(std::function<void()> action);

Q_SIGNALS:
    void progressed();
    void finished();

private:
    void openNext();

    TopicDirectory& m_directory;
    TopicPicker& m_picker;
    QStringList m_unopened;
    bool m_isOpening = false;
    std::function<void()> m_whenOpened;
};

}  // namespace brokerscope
