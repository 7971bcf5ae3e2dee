#pragma once

#include <QFontMetrics>
#include <QStringList>

namespace brokerscope {

// Shortens names that are listed together, such as topics, so that they still look different. It first leaves out the
// words that a name shares with its closest relatives: "prod…billing…v2". GUI thread.
class NameElider {
public:
    NameElider() = default;
    explicit NameElider(QStringList names);

    // At most `width` pixels wide. `name` need not be one of the names.
    QString elided(const QString& name, const QFontMetrics& metrics, int width) const;
    // The same for a line of text: its long names are shortened first, and then its end is cut.
    QString elidedLine(const QString& line, const QFontMetrics& metrics, int width) const;

private:
    // The positions at which other names first differ from this one, ascending.
    QList<qsizetype> differences(const QString& name) const;

    QStringList m_names;  // sorted, unique
};

}  // namespace brokerscope
