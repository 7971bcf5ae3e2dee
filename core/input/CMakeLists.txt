brokerscope_library(FOLDER core/input LINKS core_base PRIVATE_LINKS brokerscope::archive ZLIB::ZLIB)
