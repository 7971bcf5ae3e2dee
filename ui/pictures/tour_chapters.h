#pragma once

#include <cstddef>

namespace brokerscope {

class MainWindow;
class PictureTour;

// Adds the scenes of one chapter. They show what users meet: each page, a response, an error, a refused request, a
// write, edited bytes, records, files, and the first start. False: there is no such chapter; they count from 0.
bool addChapter(PictureTour& tour, MainWindow& window, std::size_t chapter);

}  // namespace brokerscope
