#pragma once

#include <QHash>
#include <QString>
#include <QStringList>
#include <QWidget>

namespace brokerscope {

struct FittedText;

// Plain text that gives way, as FittedText does, and the tool tip shows all of what is cut. Takes whatever width it is
// given, and asks for one line unless more are allowed: then for as many as its width needs.
class ElidedLabel : public QWidget {
    Q_OBJECT

public:
    enum class Rank : std::uint8_t { Plain, Muted, Heading };

    explicit ElidedLabel(const QString& text = {}, Rank rank = Rank::Plain, QWidget* parent = nullptr);

    void setText(const QString& text);
    const QString& text() const { return m_text; }
    bool isElided() const;
    void setMostLines(int lines);
    // The lines as they are shown, the last with its ellipsis.
    QStringList shownLines() const;

    bool hasHeightForWidth() const override { return m_mostLines > 1; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    QFont rankFont() const;
    void updateToolTip();
    FittedText fitted() const;

    QString m_text;
    int m_mostLines = 1;
    Rank m_rank;
    mutable QHash<int, int> m_heights;  // by width: layouts ask again whenever a neighbour changes
};

}  // namespace brokerscope
