#include "ui/parts/unknown_results_bar.h"

#include "core/value/filter/search_tally.h"
#include "ui/models/base/value_format.h"

#include <QPushButton>

namespace brokerscope {

QString emptyResultText(const Filter& filter, const SearchTally& tally, std::string_view noun) {
    QStringList lines{QString::fromStdString(tally.noMatchText(noun))};
    for (const std::string& sentence : tally.advice(filter)) {
        lines.append(visibleText(QString::fromStdString(sentence)));
    }
    return lines.join(u'\n');
}

void UnknownResultsBar::report(const Filter& filter, const std::string& text) {
    const QString listingFilter = QString::fromStdString(filter.textOfUnknown());
    const QString sentence = QString::fromStdString(text + '.');
    if (text.empty()) {
        m_listingFilter.clear();
        clear();
    } else if (std::exchange(m_listingFilter, listingFilter) == listingFilter) {
        setCause(sentence);
    } else {
        showMessage(StatusKind::Warning, sentence);
        connect(addAction(tr("List them")), &QPushButton::clicked, this,
                [this, listingFilter] { Q_EMIT filterRequested(listingFilter); });
    }
}

}  // namespace brokerscope
