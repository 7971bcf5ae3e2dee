#pragma once

#include "ui/widgets/message_bar.h"

namespace brokerscope {

class Filter;
class SearchTally;

// For a list without a match: what was searched, and what the filter may have been meant to say, a line each.
QString emptyResultText(const Filter& filter, const SearchTally& tally, std::string_view noun);

// Reports the rows for which a list's filter could not be evaluated, and offers to list them. Hidden while there are
// none. GUI thread.
class UnknownResultsBar : public MessageBar {
    Q_OBJECT

public:
    using MessageBar::MessageBar;

    // `text` is SearchTally::unknownText(). Once it was dismissed, it returns only for another filter.
    void report(const Filter& filter, const std::string& text);

Q_SIGNALS:
    void filterRequested(const QString& filter);

private:
    QString m_listingFilter;  // empty: nothing is reported
};

}  // namespace brokerscope
