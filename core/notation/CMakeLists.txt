brokerscope_library(FOLDER core/notation LINKS core_base)
