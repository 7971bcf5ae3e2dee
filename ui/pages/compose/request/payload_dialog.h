#pragma once

#include "ui/models/base/reading_context.h"

#include <QModelIndex>

class QWidget;

namespace brokerscope {

class DraftModel;

// Opens the larger editor for the key or value in a cell of `draft`, which must outlive `parent`. It takes text of
// several lines, and JSON for a schema. The context has payload settings. GUI thread.
void openPayloadDialog(const ReadingContext& context, DraftModel& draft, const QModelIndex& cell, QWidget* parent);

}  // namespace brokerscope
