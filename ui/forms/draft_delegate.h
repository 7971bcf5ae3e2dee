#pragma once

#include "ui/widgets/tables/shaped_texts.h"

#include <QStyledItemDelegate>

#include <functional>
#include <vector>

class QTreeView;

namespace brokerscope {

class DraftModel;

// The partitions of a topic that the target of a request can serve.
struct ServedPartitions {
    std::vector<std::int32_t> partitions;  // empty: none, or the topic is unknown
    QString label;                         // "All on broker 2"
};
using PartitionSource = std::function<ServedPartitions(const QModelIndex& array)>;

// Paints the rows of a DraftModel and makes an editor when one is asked for: by the field's type, its enumeration or
// what the cluster knows. An editor that has text commits on every keystroke, so that the bytes follow. On the row
// under the mouse small buttons add an element or a tag, insert a structure and switch null; `buttonAt` says which one
// a point hits.
class DraftDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    enum class Button { None, Add, Format, Structure, Null, Default, Remove, AllPartitions };

    using QStyledItemDelegate::QStyledItemDelegate;

    void setHoveredRow(const QModelIndex& index) { m_hovered = index.siblingAtColumn(0); }
    void setPartitionSource(PartitionSource source) { m_partitions = std::move(source); }
    ServedPartitions servedPartitions(const QModelIndex& array) const {
        return m_partitions ? m_partitions(array) : ServedPartitions();
    }
    Button buttonAt(const QPoint& point, const QRect& cell, const QModelIndex& index) const;

    // The buttons say what they do, the rest of a cell what the model says.
    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                   const QModelIndex& index) override;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void setEditorData(QWidget* editor, const QModelIndex& index) const override;
    void setModelData(QWidget* editor, QAbstractItemModel* model, const QModelIndex& index) const override;
    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                              const QModelIndex& index) const override;

Q_SIGNALS:
    void editorCancelled();
    void editorOpened();  // what is typed from now on is a new undo step

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void paintBytesCell(QPainter& painter, const QStyleOptionViewItem& option, const QTreeView& tree,
                        const DraftModel& model, const QModelIndex& row) const;
    QList<Button> buttonsOf(const QModelIndex& index) const;
    QRect buttonRect(const QRect& cell, qsizetype position) const;
    // The partitions of a list, or the format of a key or value. Empty: the cell has no link.
    QString linkText(const QModelIndex& index) const;
    QRect linkRect(const QRect& cell, const QModelIndex& index, const QString& link) const;

    QPersistentModelIndex m_hovered;
    PartitionSource m_partitions;
    mutable ShapedTexts m_texts;
    mutable bool m_isCommitting = false;
};

}  // namespace brokerscope
