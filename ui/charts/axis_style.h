#pragma once

#include "ui/charts/plot_library.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

namespace brokerscope {

inline void styleAxis(QCPAxis& axis, const Palette& colours) {
    axis.setBasePen(QPen(colours.frame));
    axis.setTickPen(QPen(colours.frame));
    axis.setTickLength(0, 3);
    axis.setSubTicks(false);
    axis.setTickLabelColor(colours.muted);
    axis.setTickLabelFont(smallFont());
    axis.setLabelColor(colours.muted);
    axis.setLabelFont(smallFont());
    axis.grid()->setPen(QPen(colours.border));
    axis.grid()->setZeroLinePen(Qt::NoPen);
}

}  // namespace brokerscope
