#pragma once

#include "core/workbench/preview/write_preview.h"

#include <QPalette>
#include <QStringList>

namespace brokerscope {

class TextTable;

enum EffectColumn : std::uint8_t {
    EffectResource,
    EffectName,
    EffectFrom,
    EffectTo,
    EffectNote,
    EffectRequest,
    EffectColumnCount
};
inline constexpr int kMaxEffectRows = 5000;

// Fills the table of a PreviewPane, with at least one row for each write of a run. Neighbours with equal effects share
// their rows. Beyond kMaxEffectRows, each value is listed only at its first change. Returns the rows left out.
std::size_t fillEffectRows(TextTable& table, const std::vector<WritePreview>& previews, const QPalette& palette);

QString effectText(const std::string& text);  // escaped

}  // namespace brokerscope
