#pragma once

#include <QString>

#include <array>
#include <optional>

namespace brokerscope {

// The pages of the window in the order of the rail.
enum class Page : int { Cluster, Compose, Traffic, Groups, Topics, Files, Reference };

inline constexpr std::array<Page, 7> kPages{Page::Cluster, Page::Compose, Page::Traffic,  Page::Groups,
                                            Page::Topics,  Page::Files,   Page::Reference};

// How a page is called in the window; the name in files and settings; the name of its icon.
QString pageTitle(Page page);
QString pageName(Page page);
QString pageIcon(Page page);
// The page of a name in the settings or on the command line. "proxy" is Traffic, which has its bar.
std::optional<Page> pageNamed(const QString& name);
// Its page of the manual, relative to docs/.
QString pageManual(Page page);
// The other pages work with the live cluster, or with none.
constexpr bool showsSource(Page page) {
    return page >= Page::Traffic && page <= Page::Files;
}

}  // namespace brokerscope
