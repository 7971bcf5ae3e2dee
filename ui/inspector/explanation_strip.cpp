#include "ui/inspector/explanation_strip.h"

#include "ui/inspector/explanation_pane.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/json_colours.h"

#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QToolButton>

namespace brokerscope {
namespace {

constexpr int kStripLines = 2;
constexpr int kEnlargedStripLines = 9;

}  // namespace

ExplanationStrip::ExplanationStrip(const SchemaRegistry& registry, QWidget* parent)
    : QFrame(parent)
    , m_explanation(new ExplanationPane(registry, this))
    , m_record(new QPlainTextEdit(this))
    , m_more(new QToolButton(this))
    , m_layout(new QHBoxLayout(this)) {
    setFrameShape(QFrame::StyledPanel);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_record->setReadOnly(true);
    m_record->setFrameShape(QFrame::NoFrame);
    m_record->setAccessibleName(tr("Selected record"));
    followMonospaceFont(*m_record);
    addJsonColours(*m_record);
    m_more->setAutoRaise(true);
    m_more->setCheckable(true);
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_more->setText(tr("More"));
    m_more->setToolTip(tr("Show the whole explanation, and the selected record in full"));
    m_layout->setContentsMargins(0, 0, Metrics::Spacing / 2, 0);
    m_layout->setSpacing(Metrics::Spacing / 2);
    m_layout->addWidget(m_explanation, 1);
    m_layout->addWidget(m_record, 1);
    m_layout->addWidget(m_more, 0, Qt::AlignTop);
    connect(m_more, &QToolButton::toggled, this, &ExplanationStrip::arrange);
    followFont(*this, [this] { arrange(); });
}

void ExplanationStrip::setRecordText(const QString& text) {
    m_record->setPlainText(text);
    arrange();
}

void ExplanationStrip::addButton(QWidget* button) {
    m_layout->insertWidget(m_layout->indexOf(m_more), button, 0, Qt::AlignTop);
}

void ExplanationStrip::arrange() {
    const bool isEnlarged = m_more->isChecked();
    m_more->setIcon(icon(isEnlarged ? QStringLiteral("chevron-down") : QStringLiteral("chevron-up")));
    m_explanation->setCompact(!isEnlarged);
    m_record->setVisible(isEnlarged && !m_record->document()->isEmpty());
    setFixedHeight(m_explanation->heightOfLines(isEnlarged ? kEnlargedStripLines : kStripLines) + (2 * frameWidth()));
}

}  // namespace brokerscope
