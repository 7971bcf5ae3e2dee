find_package(ZLIB REQUIRED)

brokerscope_library(FOLDER core/input LINKS core_base PRIVATE_LINKS LibArchive::LibArchive ZLIB::ZLIB)
