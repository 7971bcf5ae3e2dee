#include "ui/parts/exchanges/failure_notice.h"

#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/empty_page.h"

#include <QCoreApplication>

namespace brokerscope {

namespace {

struct Failures {
    Q_DECLARE_TR_FUNCTIONS(Failures)
};

}  // namespace

void showFailure(EmptyPage& page, const Exchange& exchange, const QString& afterwards) {
    if (!exchange.failure) {
        page.clearProblem();
        return;
    }
    const QString line = logLine(exchange);
    page.setProblem(StatusKind::Error,
                    afterwards.isEmpty() ? reasonText(exchange) : reasonText(exchange) + u'\n' + afterwards,
                    line.isEmpty() ? QString() : Failures::tr("Search the broker log for"), line);
}

}  // namespace brokerscope
