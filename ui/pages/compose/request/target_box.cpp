#include "ui/pages/compose/request/target_box.h"

#include "ui/models/base/value_format.h"
#include "ui/widgets/elided_line_edit.h"
#include "ui/widgets/problem_outline.h"

#include <QAbstractItemView>
#include <QSignalBlocker>
#include <QStandardItemModel>
#include <QStyle>
#include <QStyleOptionComboBox>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr int kMostLetters = 36;   // of a text that the box grows for
constexpr int kLeastLetters = 12;  // a longer one ends in an ellipsis
constexpr int kRoomBesideText = 10;
constexpr int kMaxVisibleTargets = 20;
constexpr int kProfileIdRole = Qt::UserRole + 1;

}  // namespace

TargetBox::TargetBox(QWidget* parent) : QComboBox(parent) {
    setLineEdit(new ElidedLineEdit(this));
    setInsertPolicy(QComboBox::NoInsert);
    m_outline = new ProblemOutline(*this);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setAccessibleName(tr("Target"));
    lineEdit()->setPlaceholderText(tr("ID or HOST:PORT"));
    setMaxVisibleItems(kMaxVisibleTargets);
    fill();
    connect(this, &QComboBox::activated, this, &TargetBox::followActivation);
    connect(this, &QComboBox::currentTextChanged, this, [this] {
        m_outline->setVisible(!target());
        setToolTip(explanation());
        updateGeometry();
        Q_EMIT targetChanged();
    });
}

int TargetBox::widthFor(int textWidth) const {
    QStyleOptionComboBox option;
    initStyleOption(&option);
    const QSize contents(textWidth + kRoomBesideText, fontMetrics().height());
    return style()->sizeFromContents(QStyle::CT_ComboBox, &option, contents, this).width();
}

QSize TargetBox::sizeHint() const {
    const int most = kMostLetters * fontMetrics().averageCharWidth();
    return {widthFor(std::min(fontMetrics().horizontalAdvance(currentText()), most)), QComboBox::sizeHint().height()};
}

QSize TargetBox::minimumSizeHint() const {
    return {widthFor(kLeastLetters * fontMetrics().averageCharWidth()), QComboBox::minimumSizeHint().height()};
}

void TargetBox::setRouting(const QString& routing) {
    m_routing = routing;
    fill();
}

void TargetBox::setSnapshot(std::shared_ptr<const ClusterSnapshot> snapshot) {
    m_snapshot = std::move(snapshot);
    fill();
}

void TargetBox::setOtherClusters(std::vector<ClusterLabel> clusters, const QString& selectedProfileId) {
    m_others = std::move(clusters);
    m_selectedOther = selectedProfileId;
    fill();
}

void TargetBox::addOtherClusters() {
    if (!m_others.empty()) {
        insertSeparator(count());
    }
    for (const ClusterLabel& other : m_others) {
        const QString text = other.profileId == m_selectedOther ? tr("Stop sending to %1") : tr("Also send to %1");
        addItem(clusterIcon(other), text.arg(other.name));
        setItemData(count() - 1, other.profileId, kProfileIdRole);
    }
    enableOtherClusters(view()->isVisible());
}

// Only the open list offers them: the wheel and the arrow keys must not add a cluster in passing.
void TargetBox::enableOtherClusters(bool isEnabled) {
    const auto& items = *qobject_cast<QStandardItemModel*>(model());
    for (int row = count() - static_cast<int>(m_others.size()); row < count(); ++row) {
        items.item(row)->setEnabled(isEnabled);
    }
}

void TargetBox::showPopup() {
    m_valueAtPopup = value();
    enableOtherClusters(true);
    QComboBox::showPopup();
}

void TargetBox::hidePopup() {
    QComboBox::hidePopup();
    // The selection is reported after this call.
    QMetaObject::invokeMethod(
        this, [this] { enableOtherClusters(view()->isVisible()); }, Qt::QueuedConnection);
}

void TargetBox::followActivation(int index) {
    const QString profileId = itemData(index, kProfileIdRole).toString();
    if (!profileId.isEmpty()) {
        choose(m_valueAtPopup.isEmpty() ? QStringLiteral("auto") : m_valueAtPopup);
        Q_EMIT otherClusterSelected(profileId == m_selectedOther ? QString() : profileId);
    }
}

void TargetBox::fill() {
    const QString typed = currentText();
    const int known = findText(typed, Qt::MatchExactly);
    const QString value = count() == 0 ? QStringLiteral("auto") : known >= 0 ? itemData(known).toString() : typed;
    {
        const QSignalBlocker blocker(this);
        clear();
        addItem(m_routing.isEmpty() ? tr("auto") : tr("auto: %1").arg(visibleText(m_routing)), QStringLiteral("auto"));
        addItem(tr("any broker"), QStringLiteral("any"));
        addItem(tr("controller"), QStringLiteral("controller"));
        if (m_snapshot) {
            for (const BrokerInfo& broker : m_snapshot->brokers) {
                const QString address = visibleText(QString::fromStdString(broker.endpoint.toString()));
                addItem(tr("broker %1 · %2").arg(broker.id).arg(address), QString::number(broker.id));
            }
        }
        addOtherClusters();
        choose(value);
    }
    view()->setMinimumWidth(view()->sizeHintForColumn(0) + style()->pixelMetric(QStyle::PM_ScrollBarExtent));
    m_outline->setVisible(!target());
    setToolTip(explanation());
    updateGeometry();
    Q_EMIT targetChanged();
}

void TargetBox::choose(const QString& value) {
    const int index = findData(value);
    setCurrentIndex(index);
    if (index < 0) {
        setEditText(value);
    }
    lineEdit()->setCursorPosition(0);
}

QString TargetBox::value() const {
    const int known = findText(currentText(), Qt::MatchExactly);
    return known >= 0 ? itemData(known).toString() : currentText().trimmed();
}

void TargetBox::setValue(const QString& value) {
    choose(value);
}

Result<RequestTarget> TargetBox::target() const {
    return RequestTarget::parse(value().toStdString());
}

QString TargetBox::explanation() const {
    const auto chosen = target();
    if (!chosen) {
        return tr("Select auto, any broker, controller or a broker, or enter a broker ID or HOST:PORT.");
    }
    switch (chosen->kind) {
        case TargetKind::Auto:
            return m_routing.isEmpty() ? tr("Routed automatically for this API.") : tr("Routed to: %1.").arg(m_routing);
        case TargetKind::Any:
            return tr("Sent to the first address that responds.");
        case TargetKind::Controller:
            return tr("Sent to the controller reported in the metadata.");
        case TargetKind::Address:
            return tr("Sent to this address, even if it is not in the cluster metadata.");
        default:
            return tr("Sent to %1.").arg(QString::fromStdString(chosen->describe()));
    }
}

}  // namespace brokerscope
