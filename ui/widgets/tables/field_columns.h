#pragma once

#include "ui/widgets/behaviour/hand_sized.h"

#include <QObject>

#include <functional>

class QTreeView;

namespace brokerscope {

// The columns of trees of fields: name, value, type, offset, length.
enum class FieldColumnOrder : int { Field, Value, Type, Offset, Length };

// How the columns of a tree of fields share its width, in pixels. The value takes what the others leave. Where names
// and values could no longer be read beside them there are no offsets and lengths, which the hex view shows, and then
// no types either.
struct FieldColumnWidths {
    int field = 0;
    int type = 0;   // 0: no room for it
    int bytes = 0;  // offset and length together; 0: no room for them
    int value = 0;

    // `width` is that of the view, `bytes` what the bytes column needs, `letter` the width of a letter as most are,
    // `names` and `types` what those need (0: not known yet): what they do not need is the value's.
    static FieldColumnWidths share(int width, int bytes, int letter, int names = 0, int types = 0);

    bool operator==(const FieldColumnWidths&) const = default;
};

// Gives a tree of fields its look, and shares its width among the columns until somebody resizes one by hand, so that
// nothing has to be scrolled sideways. The columns of names and types grow as rows with longer ones open, and shrink
// only for another message. Belongs to the view, whose model must be set. GUI thread.
class FieldColumns : public QObject, public HandSized {
    Q_OBJECT

public:
    explicit FieldColumns(QTreeView& view);

    // `bytesWidth` is that of the widest offset or length.
    void fit(int bytesWidth);
    // The model has one more column, which takes the place of offset and length. `widths` gives its min and max.
    void setBytesColumn(std::function<std::pair<int, int>()> widths) { m_bytesColumn = std::move(widths); }
    void forgetWidths();  // the columns may shrink, as for another message
    QByteArray handState() const override;
    void restoreHandState(const QByteArray& state) override;

private:
    void refit();
    int widest(FieldColumnOrder column, int before) const;

    QTreeView& m_view;
    std::function<std::pair<int, int>()> m_bytesColumn;
    int m_bytesWidth = 0;
    int m_names = 0;  // the widest so far
    int m_types = 0;
    bool m_isFitting = false;
    bool m_isRefitting = false;
    bool m_sizedByHand = false;
};

}  // namespace brokerscope
