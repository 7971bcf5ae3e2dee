brokerscope_test(FOLDER unit/core/requests LINKS core_requests)
