//! Synonyms for the words of the lessons, and stop words.

/// One group of synonyms per line. The words before the `;` occur in the lessons, and those after it are only typed by readers.
/// Searching for any word of a line also finds the words before the `;`. Translations need no line, because every lesson is
/// searched in both languages.
const SYNONYMS: &str = "\
crash,dies,loses power,宕机,断电,崩溃;fail,die,died,dying,dead,kill,down,outage,挂了,挂掉,挂,死机,掉电,停电,故障
lost,loss,丢失,丢;lose,missing,disappear,vanish,gone,不见了,没了,消失
slow,latency,慢,延迟;slower,delay,lag,卡顿
fast,faster,更快;quick,quickly,quicker,speed,加快,变快
pause,frozen,暂停,冻结;freeze,froze,hang,hung,stall,stuck,gc,卡住,卡死,卡了,假死,停顿
lock,锁;mutex,互斥
stale,old value,旧值,旧数据;old,outdated,obsolete,旧,老数据,老的,陈旧,过时,脏读
restore,recovery,恢复;还原,找回
restart,重启;reboot,重新启动,开机
delete,删除;erase,wipe,删掉,删了
update,change,修改,更新;modify,改了,改动,更改
store,存储,保存;存放,存到,存进,放进,放到
notify,notification,通知;notified,informed,感知
configuration,setting,配置;config
concurrent,并发;simultaneous,simultaneously,concurrently
large,最大;big,bigger,huge,larger,多大,很大,太大
mistake,误删;accident,accidentally,误操作,删错,不小心,手滑
partition,network splits,网络分区;split,isolated,disconnected,unreachable,cable,分区,断网,隔离,网线,不通,失联
election,选举;选主,选出
synchronization,catch up,同步;resync,rejoin,behind,追赶,追上,赶上,补齐,落后
timeout,expired,超时,过期;
corrupt,damaged,损坏;broken,garbled,坏了,坏掉
majority,quorum,过半;多数,半数,法定人数
leader;master,primary,主节点,领导者,领导,老大
follower;slave,secondary,从节点,跟随者,追随者
observer;观察者
epoch;纪元
transaction log,事务日志;txlog,txnlog,journal
watch,watcher,监听;listener,监视,监控节点
disk,磁盘;drive,ssd,硬盘
写满,满;
write,写入;save,写
read,读取;读
purge,清理;cleanup,clean,prune,清除
replace,更换;swap,替换,换
grow,扩容;enlarge,extend,resize,加机器,加节点
shrink,缩容;downsize,decommission,减机器,减节点
reconfig,动态重配置;reconfigure,重新配置,重配
site,机房;dc,idc,az,datacenter,datacentre,数据中心
readonly,只读;ro
sandbox,沙盒;playground,沙箱
cap;cp,ap
use case,应用场景,recipe,典型用法;使用场景,用途
goal,目标;aim,objective
kind,type,类型;种类
acl,permission,权限;privilege
defect,缺陷;bug,漏洞
difference,区别;differ,compare,versus,vs,不同,比较,异同,差别,差异,不一样
ephemeral,临时;temporary
child,children,子节点;
parent,父节点;
顺序节点;有序节点
voter,投票服务器;
failover,故障转移;";

/// Other names for a thing, each with the one that the lessons use. Unlike a synonym, such a name
/// is replaced, so that both give the same results.
const OTHER_NAMES: &str = "\
子 znode=子节点,子znode=子节点,父 znode=父节点,父znode=父节点,顺序 znode=顺序节点,顺序znode=顺序节点,\
投票者=投票服务器,故障切换=故障转移,惊群=羊群,单一系统映像=单一视图,单一系统镜像=单一视图,缺口=空洞,舞台=画面";

/// Stop words, which are ignored in a query.
const FILLERS: &str = "\
a,about,all,an,and,any,are,as,at,be,been,between,but,by,can,could,did,do,does,doesn,don,during,explain,for,from,get,\
gets,got,happen,happened,happens,has,have,how,i,if,in,into,is,isn,it,its,many,me,mean,means,much,must,my,need,needed,\
needs,not,of,on,or,our,s,should,so,t,than,that,the,their,then,there,they,this,to,use,used,was,we,were,what,when,where,\
which,who,why,will,with,work,works,would,you,your,\
apache,briefly,concept,deal,describe,different,discuss,ensure,ensures,handle,handles,please,some,tell,various,\
为什么,为何,什么,怎么办,怎么样,怎么,怎样,如何,会不会,是不是,能不能,有没有,是否,可以,如果,需要,应该,哪些,哪个,哪里,多少,时候,\
之后,以后,一下,一个,请问,发生,进行,实现,意思,作用,介绍,还是,工作,\
你对,说说,谈谈,聊聊,讲讲,说一下,讲一下,简述,描述,了解,理解,知道,哪几种,几种,几个,一般,分别,怎么回事,\
能够,某个";

/// Further stop words of a long question, in which they rarely name the subject. A short query
/// keeps them, because they may be part of a title there, as in "one write".
const ORDINARY: &str = "\
actually,again,already,also,always,am,among,another,anybody,anyone,anything,anyway,article,ask,\
asked,avoid,back,basically,because,become,becomes,being,best,better,blog,boss,both,called,cannot,\
certain,colleague,come,comes,correct,couldn,currently,d,didn,doing,each,either,else,end,enough,\
ever,everyone,everything,exactly,exam,few,find,first,friend,give,given,going,good,had,happening,\
having,he,heard,help,her,here,him,his,idea,instead,interview,interviewer,itself,just,keep,keeps,\
know,last,least,lecturer,let,like,little,ll,long,longer,looks,lot,lots,m,machine,machines,make,\
makes,may,maybe,might,mind,more,most,never,next,no,none,normal,now,off,once,one,ones,other,others,\
out,over,own,part,people,perhaps,point,possible,professor,put,question,quite,rather,re,really,\
right,said,same,say,says,see,seem,seems,several,shall,she,shouldn,simple,simply,since,somebody,\
somehow,someone,something,sometimes,still,such,suddenly,suppose,supposed,sure,system,take,takes,\
team,telling,them,themselves,these,thing,things,think,those,though,through,today,told,too,tried,\
true,try,trying,understand,until,up,us,using,usual,ve,very,want,wanted,wants,wasn,way,ways,well,\
whether,while,whole,whose,without,won,wonder,wondering,wouldn,wrong,yet,\
机器,系统,我们,你们,他们,它们,我的,自己,大家,别人,有人,同事,老师,老板,团队,公司,面试官,面试,文章,\
博客,网上,听说,据说,看到,觉得,感觉,好像,想要,希望,打算,建议,明白,清楚,请教,告诉,回答,到底,究竟,\
其实,真的,确实,具体,大概,突然,总是,老是,一直,经常,已经,现在,目前,最近,今天,刚才,刚刚,然后,但是,\
可是,不过,而且,或者,还有,因为,所以,既然,虽然,假如,要是,比如,这个,那个,这些,那些,这样,那样,这种,\
这么,那么,这里,里面,东西,事情,情况,办法,方面,地方,什么样,一些,一点,一样,一种,很多,非常,特别,直接,\
才能,可能,没有,不是,就是,不会,不能,不用,不要,要不要,出来,起来,出现,导致,通过,对于,关于,之间,以及,\
的话,一台,一次,一条,一份,一套,一堆,一项,几台,有台,那台,每台,所有,全部,任何,整个,某些,其他,别的,\
正在,为了,用来,避免,保证,正常,原因,结果,后果,合适,之前,以前,后面,前面,上面,下面,不了,不行,只能,\
只有,只要,还能,一定,必须,必要,是的,对不对,行不行";

/// Words that nearly every lesson is about. A match can break a tie, but does not count as a matched term.
const COMMON: &str = "\
go,goes,zookeeper,zk,server,servers,node,nodes,cluster,ensemble,data,after,before,process,protocol,algorithm,mechanism,\
服务器,节点,集群,数据,原理,机制,过程,流程,步骤,协议,算法,问题,方法,方案";

/// Chinese characters that are only grammatical particles or pronouns.
const JOINERS: &str = "的了吗呢吧啊是和与或我你它被把都就也";
/// Chinese characters that can be particles but also part of a word, as 会 ("will") is part of 会话 ("session").
const PARTICLES: &str = "在有会能要还后时中里用做";

/// How useful a word of the query is for the search: a stop word, a word that nearly every lesson has, or a specific one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WordKind {
    Filler,
    Common,
    Subject,
}

pub(super) fn kind(word: &str) -> WordKind {
    let is_in = |list: &str| list.split(',').any(|it| it == word);
    if is_in(FILLERS) {
        WordKind::Filler
    } else if is_in(COMMON) {
        WordKind::Common
    } else {
        WordKind::Subject
    }
}

/// The stop words, and the Chinese characters that only join words.
pub(super) fn stop_words<'a>() -> impl Iterator<Item = &'a str> {
    FILLERS.split(',').chain(JOINERS.matches(|_| true))
}

/// Like [`kind`], for a word of a long question.
pub(super) fn kind_in_question(word: &str) -> WordKind {
    match ORDINARY.split(',').any(|it| it == word) {
        true => WordKind::Filler,
        false => kind(word),
    }
}

pub(super) fn with_usual_names(query: &str) -> String {
    let names = OTHER_NAMES.split(',').filter_map(|it| it.split_once('='));
    names.fold(query.to_owned(), |query, (other, usual)| {
        query.replace(other, usual)
    })
}

pub(super) fn is_particle(sign: char) -> bool {
    PARTICLES.contains(sign) || stands_alone(sign)
}

pub(super) fn stands_alone(sign: char) -> bool {
    JOINERS.contains(sign)
}

/// Returns the longest synonym, stop word or common word with which a Chinese text begins.
pub(super) fn known_at(text: &str, is_long: bool) -> Option<&'static str> {
    let ordinary = if is_long { ORDINARY } else { "" };
    let all = [SYNONYMS, FILLERS, COMMON, ordinary].into_iter();
    let words = all.flat_map(|it| it.split([',', ';', '\n']));
    let here = words.filter(|it| !it.is_empty() && text.starts_with(it));
    here.max_by_key(|it| it.len())
}

/// Finds the first line of [`SYNONYMS`] that has a word for which `is_it` is true. Returns that line's words before the `;`,
/// which are the ones that the lessons use.
pub(super) fn of(is_it: impl Fn(&str) -> bool) -> impl Iterator<Item = &'static str> {
    let line = SYNONYMS.lines().find(|it| it.split([',', ';']).any(&is_it));
    let said = line.and_then(|it| it.split(';').next());
    said.into_iter().flat_map(|it| it.split(','))
}
