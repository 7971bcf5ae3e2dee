#pragma once

#include "core/exchange/summary/message_entities.h"
#include "ui/models/base/entity_names.h"

#include "ui/parts/preview_pane.h"
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>

namespace brokerscope {

class BytesPane;
class FindBar;
class RequestPane;
class ResponsePanel;
class SegmentedControl;
class TitleBar;

// The panes of Compose: the request above the bytes, the response beside both, and the explanation below all. Bytes and
// explanation are those of whichever has the focus. GUI thread. `names` must outlive it.
class ComposePanes : public QWidget {
    Q_OBJECT

public:
    enum Side : std::uint8_t { Request, Response };

    ComposePanes(RequestPane& request, ResponsePanel& response, const EntityNames& names, QWidget* parent);

    // While a response is edited, `changes` stands in the place of the received one. It is taken over.
    void addChanges(QWidget& changes);
    void setEditingResponse(bool isResponse);
    Side side() const;
    void showSide(Side side);
    BytesPane& bytes() const;
    PreviewPane& preview() const { return *m_preview; }

Q_SIGNALS:
    void recordRequested(const QString& topic, int partition, qint64 offset);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeBytes();
    void setUpExplanations();
    void followSides();
    void followQuestion(bool isAsking);
    void fitRows();
    FindBar& findBar(Side side) const;
    void updateDetails();
    NodeRef selectedOffset() const;  // in a partition of the response; invalid: something else is selected

    RequestPane& m_request;
    ResponsePanel& m_response;
    const EntityNames& m_names;
    QSplitter* m_requestAndBytes;
    SegmentedControl* m_side;
    TitleBar* m_title;
    QStackedWidget* m_finds;  // in the title
    QStackedWidget* m_bytes;
    QStackedWidget* m_explanations;
    QPushButton* m_record;
    PreviewPane* m_preview = nullptr;
    QWidget* m_changes = nullptr;
    bool m_isDragged = false;
};

}  // namespace brokerscope
