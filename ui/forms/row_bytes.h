#pragma once

#include "core/value/node_ref.h"
#include "ui/widgets/tables/shaped_texts.h"

#include <QList>
#include <QPainter>
#include <QString>

namespace brokerscope {

class OpenDocument;
struct Palette;

// The bytes beside a row of a form.

inline constexpr int kMaxRowBytes = 16;

struct RowByte {
    QString digits;  // "**" for a secret
    int tint = 0;
    bool isPrefix = false;
};

// The first bytes of `node`, a node of `document`: at most one more than kMaxRowBytes. An expanded row has only its
// prefix, since its children show the rest.
QList<RowByte> rowBytes(const OpenDocument& document, const NodeRef& node, bool isExpanded);
int rowBytesWidth(int count);  // in pixels, with room for an ellipsis
void paintRowBytes(QPainter& painter, const QRect& cell, const Palette& palette, const QList<RowByte>& bytes,
                   Qt::TextElideMode elide, ShapedTexts& texts);

}  // namespace brokerscope
