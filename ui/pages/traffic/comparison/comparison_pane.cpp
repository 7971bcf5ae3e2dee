#include "ui/pages/traffic/comparison/comparison_pane.h"

#include "ui/inspector/comparison_view.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/comparison/step_model.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/palette.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QPushButton>
#include <QShortcut>
#include <QStackedLayout>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

enum ComparisonPanePage : std::uint8_t { PairPage, StepsPage };
constexpr int kRequestsItem = 0;

// A step that one side never takes has a tinted ground.
class AlignedStepDelegate : public QStyledItemDelegate {
public:
    AlignedStepDelegate(const StepModel& model, QObject* parent) : QStyledItemDelegate(parent), m_model(model) {}

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        constexpr qreal kTintStrength = 0.12;
        QStyledItemDelegate::initStyleOption(option, index);
        const Palette& colours = Palette::of(option->palette);
        const AlignedStepRow& row = m_model.rowAt(index.row());
        if (row.isMissing) {
            option->backgroundBrush = colours.blend(colours.warning, kTintStrength);
        }
        if (index.column() == StepModel::DifferenceColumn) {
            const QColor colour = row.isMissing || row.isPair() ? colours.warning : colours.muted;
            option->palette.setColor(QPalette::Text, colour);
            option->palette.setColor(QPalette::HighlightedText, colour);
        }
    }

private:
    const StepModel& m_model;
};

}  // namespace

ComparisonPane::ComparisonPane(ReadingContext context, QWidget* parent)
    : QFrame(parent)
    , m_context(std::move(context))
    , m_pages(new QStackedLayout(this))
    , m_view(new ComparisonView)
    , m_direction(new SegmentedControl({tr("Requests"), tr("Responses")}))
    , m_back(new QPushButton(tr("‹ Steps")))
    , m_model(new StepModel(m_context.registry(), this))
    , m_table(makePlainTable(*m_model, "comparedSteps", tr("Aligned steps"), this))
    , m_stepsBar(new TitleBar) {
    setFrameShape(QFrame::StyledPanel);
    m_view->setFrameShape(QFrame::NoFrame);
    m_direction->setAccessibleName(tr("Compared messages"));
    m_back->setAccessibleName(tr("Back to the steps"));
    m_view->bar().addBefore(m_direction);
    m_view->bar().addBefore(m_back);
    m_back->hide();
    m_pages->addWidget(m_view);
    m_pages->addWidget(createStepsPage());
    setFocusProxy(m_view);
    connect(m_direction, &SegmentedControl::currentIndexChanged, this, &ComparisonPane::showMessages);
    connect(m_view, &ComparisonView::pathHovered, this, &ComparisonPane::pathHovered);
    connect(m_back, &QPushButton::clicked, this, &ComparisonPane::showSteps);
    const auto goBack = [this] {
        if (!m_back->isHidden()) {
            showSteps();
        }
    };
    new QShortcut(QKeySequence(Qt::Key_Backspace), m_view, this, goBack, Qt::WidgetWithChildrenShortcut);
}

QWidget* ComparisonPane::createStepsPage() {
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setItemDelegate(new AlignedStepDelegate(*m_model, m_table));
    growColumns(*m_table);
    connect(m_table, &QTableView::clicked, this, &ComparisonPane::openStep);
    connect(m_table, &QTableView::activated, this, &ComparisonPane::openStep);
    auto* page = new QWidget;
    auto* layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_stepsBar);
    layout->addWidget(m_table, 1);
    return page;
}

bool ComparisonPane::isComparing() const {
    return m_work.isRunning() || m_view->isComparing();
}

void ComparisonPane::clear() {
    m_work.cancel();
    m_store = nullptr;
    m_pair = {};
    m_model->setSteps({}, {});
    m_view->showNote({});
    m_back->hide();
}

void ComparisonPane::comparePair(std::shared_ptr<const ExchangeStore> store, ComparedTraffic left,
                                 ComparedTraffic right) {
    clear();
    m_store = std::move(store);
    if (!left.exchanges.empty() && !right.exchanges.empty()) {
        openPair({.name = std::move(left.name), .exchange = left.exchanges.front()},
                 {.name = std::move(right.name), .exchange = right.exchanges.front()});
    }
}

void ComparisonPane::compareSequences(std::shared_ptr<const ExchangeStore> store, ComparedTraffic left,
                                      ComparedTraffic right, std::function<std::uint64_t(const Exchange&)> frameOf) {
    clear();
    m_store = std::move(store);
    m_names = {left.name, right.name};
    m_stepsBar->setHeading(tr("Comparing…"));
    m_stepsBar->setFacts({});
    m_pages->setCurrentIndex(StepsPage);
    setFocusProxy(m_table);
    const auto show = [this, frameOf = std::move(frameOf)](const StepAlignment& alignment) {
        const auto frame = [&](const ClientStep& step) { return step.first != nullptr ? frameOf(*step.first) : 0; };
        std::vector<AlignedStepRow> rows;
        rows.reserve(alignment.rows.size());
        for (const auto& steps : alignment.rows) {
            rows.push_back({.steps = steps, .frames = {frame(steps[0]), frame(steps[1])}});
        }
        m_model->setSteps(m_names, std::move(rows));
        growColumns(*m_table).restart();
        m_stepsBar->setHeading(m_model->summary());
        const std::size_t omitted = alignment.omitted[0] + alignment.omitted[1];
        m_stepsBar->setFacts(
            omitted > 0 ? tr("%1 not compared").arg(countText(omitted, tr("later exchange"), tr("later exchanges")))
                        : tr("Click a step to compare its fields"));
    };
    m_work.start(
        this,
        [left = std::move(left.exchanges), right = std::move(right.exchanges)](const CancelToken& cancel) {
            return cancel.isCancelled() ? StepAlignment() : alignSteps(left, right);
        },
        show);
}

void ComparisonPane::openStep(const QModelIndex& index) {
    const AlignedStepRow& row = m_model->rowAt(index.row());
    if (!row.isPair()) {
        return;
    }
    const auto side = [&](std::size_t number) {
        return Side{.name = tr("%1, frame %2").arg(m_names[number]).arg(row.frames[number]),
                    .exchange = row.steps[number].first};
    };
    m_back->show();
    openPair(side(0), side(1));
    m_view->setFocus();
}

void ComparisonPane::showSteps() {
    m_work.cancel();
    m_view->showNote({});
    m_pages->setCurrentIndex(StepsPage);
    setFocusProxy(m_table);
    m_table->setFocus();
}

void ComparisonPane::openPair(Side left, Side right) {
    m_pair = {std::move(left), std::move(right)};
    m_view->showNote({});
    m_pages->setCurrentIndex(PairPage);
    setFocusProxy(m_view);
    m_work.start(
        this,
        [context = m_context.frozen(), store = m_store, first = m_pair[0].exchange,
         second = m_pair[1].exchange](const CancelToken& cancel) {
            return std::array{decodeTrees(context.registry(), *store, *first, context.limits(), cancel),
                              decodeTrees(context.registry(), *store, *second, context.limits(), cancel)};
        },
        [this](const std::array<ExchangeTrees, 2>& trees) {
            for (std::size_t side = 0; side < m_pair.size(); ++side) {
                m_pair[side].documents = documentsOf(m_context, *m_pair[side].exchange, trees[side]);
            }
            showMessages();
        });
}

void ComparisonPane::showMessages() {
    if (m_work.isRunning() || m_pair[0].exchange == nullptr) {
        return;
    }
    const bool isRequest = m_direction->currentIndex() == kRequestsItem;
    const auto message = [isRequest](const Side& side) {
        return ComparedMessage{.title = side.name,
                               .document = isRequest ? side.documents.request : side.documents.response};
    };
    QStringList missing;
    for (const Side& side : m_pair) {
        if (message(side).document == nullptr) {
            missing.append(QStringLiteral("%1: %2").arg(side.name, missingMessageText(*side.exchange, isRequest)));
        }
    }
    if (missing.isEmpty()) {
        m_view->compare(message(m_pair[0]), message(m_pair[1]));
    } else {
        m_view->showNote(missing.join(u'\n'));
    }
}

}  // namespace brokerscope
