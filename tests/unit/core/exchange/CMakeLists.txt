brokerscope_test(FOLDER unit/core/exchange LINKS core_exchange core_text)
