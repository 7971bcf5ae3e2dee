#include "ui/widgets/message_bar.h"

#include "core/base/strings/control_characters.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QAccessible>
#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QShortcut>
#include <QStyleOptionButton>
#include <QStylePainter>
#include <QTextDocument>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

constexpr int kMessageBarWidth = 3;
constexpr const char* kOutageProperty = "reportedOutage";
constexpr const char* kUndoBarProperty = "undoBar";

class MessageButton : public QPushButton {
public:
    using QPushButton::QPushButton;

protected:
    // The first click may have been for another button, which made this one appear.
    void mouseDoubleClickEvent(QMouseEvent* /*event*/) override {}

    void paintEvent(QPaintEvent* /*event*/) override {
        QStyleOptionButton option;
        initStyleOption(&option);
        if (isFlat() && isEnabled()) {
            option.palette.setBrush(QPalette::ButtonText, option.palette.link());
        }
        QStylePainter(this).drawControl(QStyle::CE_PushButton, option);
    }
};

QLabel* makeSentence(QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setWordWrap(true);
    label->setMinimumWidth(1);  // a long name cannot wrap, and must not widen the window
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    return label;
}

// The second line, if it needs one, is elided.
QString wrappedToTwoLines(const QString& text, const QFontMetrics& metrics, int width) {
    const QString fitting = metrics.elidedText(text, Qt::ElideRight, width);
    const qsizetype afterComma = fitting.lastIndexOf(u", ") + 1;
    const bool breaksAtComma = afterComma > 0 && metrics.horizontalAdvance(text.mid(afterComma)) <= width;
    const qsizetype blank = breaksAtComma ? afterComma : fitting.lastIndexOf(u' ');
    if (fitting == text || blank <= 0) {
        return fitting;
    }
    return text.left(blank) + u'\n' + metrics.elidedText(text.mid(blank + 1), Qt::ElideRight, width);
}

}  // namespace

MessageBar::MessageBar(QWidget* parent)
    : QFrame(parent)
    , m_icon(new QLabel(this))
    , m_cause(makeSentence(this))
    , m_nextStep(makeSentence(this))
    , m_sentences(new QVBoxLayout)
    , m_actions(new QHBoxLayout)
    , m_close(new QToolButton(this)) {
    setAccessibleName(tr("Message"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    buildContents();
    connect(m_close, &QToolButton::clicked, this, &MessageBar::clear);
    hide();
}

void MessageBar::buildContents() {
    m_close->setAutoRaise(true);
    m_close->setIcon(icon(QStringLiteral("close"), IconRole::Muted));
    m_close->setToolTip(tr("Dismiss"));
    m_close->setAccessibleName(tr("Dismiss"));
    m_nextStep->setForegroundRole(QPalette::PlaceholderText);

    m_sentences->setSpacing(1);
    m_sentences->addWidget(m_cause);
    m_sentences->addWidget(m_nextStep);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Metrics::Margin + kMessageBarWidth, 6, 6, 6);
    row->setSpacing(Metrics::Spacing);
    row->addWidget(m_icon, 0, Qt::AlignVCenter);
    row->addLayout(m_sentences, 1);
    row->addLayout(m_actions);
    row->addWidget(m_close, 0, Qt::AlignTop);
}

void MessageBar::hideCloseButton() {
    m_close->hide();
}

void MessageBar::setNarrow() {
    layout()->removeItem(m_actions);
    m_actions->setParent(nullptr);
    m_actions->setSpacing(Metrics::Spacing);
    m_sentences->addLayout(m_actions);
    m_sentences->setAlignment(m_actions, Qt::AlignLeft);
}

void MessageBar::setHeadline() {
    constexpr int kHeadlineMargin = 3;
    m_isHeadline = true;
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layout()->setContentsMargins(Metrics::Margin, kHeadlineMargin, kHeadlineMargin, kHeadlineMargin);
    layout()->removeItem(m_actions);
    m_actions->setParent(nullptr);
    m_sentences->removeWidget(m_cause);
    m_cause->setWordWrap(false);
    m_cause->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_cause->installEventFilter(this);
    followFont(*this, [this] {
        showCause();
        m_icon->setFixedHeight(controlHeight());
    });
    auto* line = new QHBoxLayout;
    line->setSpacing(Metrics::Spacing);
    line->addWidget(m_cause, 1);
    line->addLayout(m_actions);
    m_sentences->insertLayout(0, line);
    m_links = new QHBoxLayout;
    m_sentences->addLayout(m_links);
    m_sentences->setAlignment(m_links, Qt::AlignLeft);
}

// Only what is shown is escaped: callers recognize their own message by cause().
void MessageBar::showCause() {
    const QString whole = QString::fromStdString(escapedControls(m_causeText.toStdString(), LineBreaks::Kept));
    QString shown = whole;
    if (m_isHeadline) {
        shown = wrappedToTwoLines(whole.simplified(), m_cause->fontMetrics(), m_cause->width());
        const int lines = static_cast<int>(shown.count(u'\n')) + 1;
        m_cause->setFixedHeight(std::max(controlHeight(), lines * m_cause->fontMetrics().lineSpacing()));
        const bool isElided = shown.simplified() != whole.simplified();
        m_cause->setToolTip(isElided ? Qt::convertFromPlainText(whole, Qt::WhiteSpaceNormal) : QString());
        m_cause->setAccessibleName(whole);
    }
    m_cause->setText(shown);
}

bool MessageBar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_cause && (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)) {
        showCause();
    }
    return QFrame::eventFilter(watched, event);
}

void MessageBar::showMessage(StatusKind kind, const QString& cause, const QString& nextStep) {
    clear();
    m_kind = kind;
    setCause(cause);
    setNextStep(nextStep);
    updateLook();
    show();
    if (kind == StatusKind::Ok) {
        // A success that offers nothing more needs no dismissing.
        auto* timer = new QTimer(this);
        connect(this, &MessageBar::cleared, timer, [timer] {
            timer->stop();
            timer->deleteLater();
        });
        timer->callOnTimeout(this, [this] {
            if (isVisible() && !m_close->isHidden() && findChild<QPushButton*>() == nullptr && !underMouse()) {
                clear();
            }
        });
        timer->start(std::chrono::seconds(10));
    }
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

QPushButton* MessageBar::addAction(const QString& text) {
    auto* button = new MessageButton(text, this);
    button->setAutoDefault(false);
    m_actions->addWidget(button);
    setTabOrder(m_close->previousInFocusChain(), button);  // before the cross
    return button;
}

QPushButton* MessageBar::addLink(const QString& text) {
    QPushButton* link = addAction(text);
    if (m_links != m_actions) {
        m_actions->removeWidget(link);
        m_links->addWidget(link);
    }
    link->setFlat(true);
    link->show();
    return link;
}

QCheckBox* MessageBar::addOption(const QString& text) {
    auto* box = new QCheckBox(text, this);
    m_actions->addWidget(box);
    setTabOrder(m_close->previousInFocusChain(), box);
    return box;
}

void MessageBar::keyPressEvent(QKeyEvent* event) {
    event->key() == Qt::Key_Escape && !m_close->isHidden() ? clear() : QFrame::keyPressEvent(event);
}

QPushButton* MessageBar::addUndo() {
    m_undo = addAction(tr("Undo"));
    return m_undo;
}

void MessageBar::takeUndoKey() {
    new QShortcut(QKeySequence::Undo, parentWidget(), this, [this] { undoAround(parentWidget()); });
}

void MessageBar::takeUndoOf(QWidget& panel) {
    panel.setProperty(kUndoBarProperty, QVariant::fromValue(this));
}

bool MessageBar::undoAround(const QWidget* widget) {
    for (; widget != nullptr; widget = widget->parentWidget()) {
        const auto* bar = widget->property(kUndoBarProperty).value<MessageBar*>();
        bar = bar != nullptr ? bar : widget->findChild<MessageBar*>({}, Qt::FindDirectChildrenOnly);
        if (bar != nullptr && bar->m_undo != nullptr) {
            bar->m_undo->click();
            return true;
        }
    }
    return false;
}

void MessageBar::markAsEffect(AfterOutage afterwards) {
    m_effect = afterwards;
    setHidden(isReportedOutage(*this, cause()));
    if (isHidden() && afterwards == AfterOutage::Forget) {
        clear();
    }
}

void MessageBar::setReportedOutage(QWidget& window, const QStringList& addresses) {
    if (window.property(kOutageProperty).toStringList() == addresses) {
        return;
    }
    window.setProperty(kOutageProperty, addresses);
    for (MessageBar* bar : window.findChildren<MessageBar*>()) {
        if (bar->m_effect) {
            bar->markAsEffect(*bar->m_effect);
        }
    }
}

bool MessageBar::isReportedOutage(const QWidget& part, const QString& message) {
    return std::ranges::any_of(
        part.window()->property(kOutageProperty).toStringList(),
        [&message](const QString& address) { return address.isEmpty() || message.contains(address); });
}

void MessageBar::clear() {
    m_effect.reset();
    m_undo = nullptr;
    for (QHBoxLayout* buttons : {m_actions, m_links}) {
        while (QLayoutItem* item = buttons->takeAt(0)) {
            // Later: the button may be the one whose click led here.
            item->widget()->hide();
            item->widget()->deleteLater();
            delete item;
        }
    }
    setCause({});
    m_nextStep->clear();
    hide();
    Q_EMIT cleared();
}

void MessageBar::setCause(const QString& cause) {
    m_causeText = cause;
    showCause();
}

void MessageBar::setKind(StatusKind kind) {
    m_kind = kind;
    setNextStep(nextStep());
    updateLook();
}

void MessageBar::setNextStep(const QString& nextStep) {
    m_nextStep->setText(QString::fromStdString(escapedControls(nextStep.toStdString(), LineBreaks::Kept)));
    m_nextStep->setVisible(!nextStep.isEmpty());
    setAccessibleDescription(statusName(m_kind) + QStringLiteral(": ") + cause() + u' ' + nextStep);
}

QString MessageBar::cause() const {
    return m_causeText;
}

QString MessageBar::nextStep() const {
    return m_nextStep->text();
}

void MessageBar::updateLook() {
    QFont weight;
    weight.setWeight(m_emphasizesErrors && m_kind == StatusKind::Error ? QFont::DemiBold : QFont::Normal);
    m_cause->setFont(weight);
    const QString name = statusIconName(m_kind);
    m_icon->setVisible(!name.isEmpty());
    m_icon->setPixmap(
        icon(name, statusIconRole(m_kind)).pixmap(QSize(Metrics::IconSize, Metrics::IconSize), devicePixelRatioF()));
    update();
}

// It is never higher than this says, and in a narrow place its sentences take more lines than they would like to.
QSize MessageBar::sizeHint() const {
    QSize wanted = QFrame::sizeHint();
    // A label guesses a narrow width, and a long message would then enlarge the window.
    if (const int roomy = parentWidget() != nullptr ? heightForWidth(parentWidget()->width()) : -1; roomy > 0) {
        wanted.setHeight(std::min(wanted.height(), roomy));
    }
    return isVisible() && testAttribute(Qt::WA_Resized) ? wanted.expandedTo({0, heightForWidth(width())}) : wanted;
}

void MessageBar::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    if (height() < heightForWidth(width())) {
        updateGeometry();
    }
}

void MessageBar::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        updateLook();
    }
}

void MessageBar::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Palette& palette = Palette::of(this->palette());
    const QColor colour = statusColour(palette, m_kind);
    painter.setPen(palette.blend(colour, palette.isHighContrast ? 1.0 : 0.45));
    painter.setBrush(palette.blend(colour, 0.08));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), Metrics::Radius, Metrics::Radius);
    painter.fillRect(QRect(0, Metrics::Radius, kMessageBarWidth, height() - 2 * Metrics::Radius), colour);
}

}  // namespace brokerscope
