brokerscope_library(FOLDER core/collections LINKS core_query core_codec core_notation)
