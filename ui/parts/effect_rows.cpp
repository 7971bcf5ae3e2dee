#include "ui/parts/effect_rows.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/preview_pane.h"
#include "ui/style/palette.h"
#include "ui/widgets/tables/text_table.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <map>
#include <set>

namespace brokerscope {
namespace {

// "7 days" for a setting in milliseconds, where that is exact. The tooltip has the number.
QString effectValueText(const std::string& name, const EffectValue& value) {
    if (!value) {
        return PreviewPane::tr("(none)");
    }
    constexpr qint64 kHourMs = 3'600'000;
    constexpr qint64 kDayMs = 24 * kHourMs;
    const qint64 ms = name.ends_with(".ms") ? QString::fromStdString(*value).toLongLong() : 0;
    if (ms == -1 && name == "retention.ms") {
        return PreviewPane::tr("-1 (forever)");
    }
    if (ms <= 0) {
        return value->empty() ? PreviewPane::tr("(empty)") : effectText(*value);
    }
    if (ms % kHourMs != 0) {
        return PreviewPane::tr("%1 ms").arg(ms);
    }
    return ms % kDayMs == 0 ? countText(ms / kDayMs, PreviewPane::tr("day"), PreviewPane::tr("days"))
                            : PreviewPane::tr("%1 h").arg(ms / kHourMs);
}

struct EffectRow {
    WriteEffect effect;
    const WritePreview* preview = nullptr;
    std::string request;
};

std::vector<EffectRow> effectRowsOf(const std::vector<WritePreview>& previews) {
    std::vector<EffectRow> rows;
    for (auto first = previews.begin(); first != previews.end();) {
        const auto end = std::find_if(first, previews.end(), [&first](const WritePreview& other) {
            return other.api != first->api || other.effects != first->effects ||
                   other.destination.address != first->destination.address;
        });
        std::string request = first->origin.label;
        if (end - first > 1) {
            request += " to " + std::prev(end)->origin.label;
        }
        request += ": " + first->api;
        std::vector<WriteEffect> effects = first->effects;
        if (effects.empty() && !first->origin.label.empty()) {
            effects.push_back({.resource = {}, .note = first->sentences().back()});
        }
        for (WriteEffect& effect : effects) {
            if (!first->destination.warning.empty() && previews.size() > 1) {
                effect.resource += (effect.resource.empty() ? "at " : " at ") + first->destination.address;
            }
            rows.push_back({std::move(effect), &*first, request});
        }
        first = end;
    }
    // In a long run, the one deletion must not be lost among thousands of records.
    constexpr std::size_t kMaxRowsInOrder = 100;
    if (rows.size() > kMaxRowsInOrder) {
        std::map<std::string, std::size_t> counts;
        std::ranges::for_each(rows, [&counts](const EffectRow& row) { ++counts[row.preview->api]; });
        std::ranges::stable_sort(rows, {}, [&counts](const EffectRow& row) { return counts.at(row.preview->api); });
    }
    return rows;
}

void addEffectRow(TextTable& table, const EffectRow& row, const QPalette& palette) {
    const WriteEffect& effect = row.effect;
    const int number = table.rowCount();
    table.addTexts({effectText(effect.resource), effectText(effect.name), effectValueText(effect.name, effect.from),
                    effectValueText(effect.name, effect.to), effectText(effect.note), effectText(row.request)});
    if (row.preview->effects.empty()) {
        table.item(number, EffectFrom)->setText({});
        table.item(number, EffectTo)->setText({});
    }
    int column = 0;
    for (const std::string& whole :
         {effect.resource, effect.name, effect.from.value_or(""), effect.to.value_or(""), effect.note,
          fmt::format("{}. {} {} {}", row.request, row.preview->destination.description,
                      fmt::join(row.preview->sentences(), " "), fmt::join(row.preview->caveats, " "))}) {
        table.item(number, column++)->setToolTip(effectText(whole));
    }
    if (effect.isImplicit || !effect.to) {
        table.item(number, EffectTo)->setForeground(Palette::of(palette).error);
        table.item(number, EffectNote)->setForeground(Palette::of(palette).error);
    }
}

}  // namespace

QString effectText(const std::string& text) {
    return visibleText(QString::fromStdString(text));
}

std::size_t fillEffectRows(TextTable& table, const std::vector<WritePreview>& previews, const QPalette& palette) {
    const std::vector<EffectRow> rows = effectRowsOf(previews);
    std::set<std::tuple<std::string, std::string, std::string>> listed;
    table.setRowCount(0);
    for (const EffectRow& row : rows) {
        const bool isNeeded = rows.size() <= kMaxEffectRows ||
                              listed.emplace(row.preview->api, row.effect.resource, row.effect.name).second;
        if (isNeeded && table.rowCount() < kMaxEffectRows) {
            addEffectRow(table, row, palette);
        }
    }
    return rows.size() - static_cast<std::size_t>(table.rowCount());
}

}  // namespace brokerscope
