#pragma once

#include "ui/inspector/text/text_view.h"
#include "ui/models/base/pool_work.h"

namespace brokerscope {

class OpenDocument;

// The body of a message as JSON in Kafka's shape, without what the document hides; what was opened of it stands in the
// place of its bytes, unless the text became too long. Written when it is first seen, and again when more was opened;
// for a large message on the thread pool. GUI thread.
class JsonPane : public TextView {
    Q_OBJECT

public:
    explicit JsonPane(QWidget* parent = nullptr);
    void setDocument(std::shared_ptr<OpenDocument> document);  // null: nothing

protected:
    QList<QTextLayout::FormatRange> formatsOf(int row) const override;
    void showEvent(QShowEvent* event) override;

private:
    void dropText();
    void writeAgain();
    void write();
    void showText(std::shared_ptr<const TextRows> text);

    std::shared_ptr<OpenDocument> m_document;
    QTimer m_writing;  // parts that are opened at once are written once
    LatestWork m_work;
    int m_topRow = 0;  // of the previous text, while there is none
    bool m_isWritten = true;
};

}  // namespace brokerscope
